import { unlink } from "node:fs/promises";
import { CodedError } from "../base/index.ts";
import { type ArtifactDeps, fetchArtifactFile } from "./artifacts.ts";
import type { Generation } from "./generation.ts";
import { artifactsOf } from "./generation-artifacts.ts";
import type { GenerationReader } from "./generation-reader.ts";
import { artifactKey } from "./keys.ts";
import { digestOfObject } from "./large-files/digest-of-object.ts";
import { contentsPrefix } from "./large-files/large-file-keys.ts";
import { listAll } from "./list-all.ts";
import type { ObjectStore } from "./object-store.ts";

export interface VerifyRequest {
  /** How many generations to follow back. */
  readonly generations: number;
  /** A path for a temporary file, into which each artifact is read to compare its digest. Undefined: compares only sizes. */
  readonly scratch: string | undefined;
}

/** What the store has of a repository. */
export interface Verified {
  /** One line for people each. */
  readonly problems: readonly string[];
  readonly generations: number;
  readonly artifacts: number;
}

/** Checks that each generation continues the one before it, and that the store has what the newest one names. */
export async function verifyRepository(
  newest: Generation,
  { generations, scratch }: VerifyRequest,
  deps: ArtifactDeps & { readonly reader: GenerationReader },
  signal: AbortSignal,
): Promise<Verified> {
  const problems: string[] = [];
  let checked = 1;
  for (let later = newest; later.n > 1 && checked < generations; checked++) {
    const earlier = await deps.reader.slot(newest.path, later.n - 1, signal);
    if (!earlier) problems.push(`generation ${later.n - 1} is missing`);
    else if (earlier.digest !== later.parentDigest) problems.push(`generation ${later.n} does not continue generation ${earlier.n}`);
    if (!earlier) break;
    later = earlier;
  }
  const artifacts = artifactsOf(newest);
  for (const artifact of artifacts) {
    const key = artifactKey(newest.poolId, artifact.name);
    const [found] = (await deps.store.list({ prefix: key, maxKeys: 1 }, signal)).objects;
    if (!found) problems.push(`the store lacks ${key}`);
    else if (found.sizeBytes !== artifact.sizeBytes) problems.push(`${key} has ${found.sizeBytes} bytes, not ${artifact.sizeBytes}`);
    else if (scratch !== undefined) {
      try {
        await fetchArtifactFile(deps, newest.poolId, artifact, scratch, signal);
        await unlink(scratch);
      } catch (error) {
        if (!CodedError.is(error, "corrupt")) throw error;
        problems.push(`${key} is damaged`);
      }
    }
  }
  if (scratch !== undefined) problems.push(...(await damagedLargeFiles(newest, deps.store, signal)));
  return { problems, generations: checked, artifacts: artifacts.length };
}

/** Reads every large file that was uploaded to the repository. */
async function damagedLargeFiles(life: Generation, store: ObjectStore, signal: AbortSignal): Promise<readonly string[]> {
  const problems: string[] = [];
  for (const { key } of await listAll(store, contentsPrefix(life), signal)) {
    const sha256 = key.slice(key.lastIndexOf("/") + 1);
    const isMark = sha256.includes(".");
    if (!isMark && (await digestOfObject(store, key, signal)) !== sha256) {
      problems.push(`LFS object ${sha256} is damaged: delete ${key} from the store and push the file again`);
    }
  }
  return problems;
}
