import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { forEachInSlices } from "../../base/index.ts";
import { filesBelow, totalBytes } from "../files-below.ts";
import type { RepositoryInfo } from "../repositories.ts";
import type { DiskView } from "./disk-repository.ts";
import { undefinedIfNotFound } from "./file-stamp.ts";

/** What a listing shows of a repository on the disk. */
export async function repositoryInfo(path: string, view: DiskView, signal: AbortSignal): Promise<RepositoryInfo> {
  const { gitDir, objectDir } = await view.snapshot(signal);
  const [created, packs, files] = await Promise.all([stat(gitDir), namesIn(join(objectDir, "pack")), filesBelow(gitDir, signal)]);
  let refCount = 0;
  await forEachInSlices(view.refs.withPrefix(""), () => void refCount++);
  return {
    path,
    repoId: "",
    objectFormat: view.objectFormat,
    head: view.head,
    generation: 0,
    sizeBytes: totalBytes(files),
    refCount,
    packCount: packs.filter((name) => name.endsWith(".pack")).length,
    replicas: 0,
    placement: "",
    createdAtMs: Math.trunc(created.birthtimeMs),
    expiresAtMs: 0,
    updatedAtMs: Math.trunc(created.mtimeMs),
  };
}

async function namesIn(dir: string): Promise<readonly string[]> {
  return (await readdir(dir).catch(undefinedIfNotFound)) ?? [];
}
