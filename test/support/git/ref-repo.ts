import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { TempRepo } from "./temp-repo.ts";

/** Lines between the first and last of a signature; nobody checks it. */
export const signature = "-----BEGIN PGP SIGNATURE-----\n\nabc\n-----END PGP SIGNATURE-----\n";

/**
 * A repository with refs of every kind: branches with dates out of order, one of them not merged and one not UTF-8, remote branches, and tags of
 * commits, files and tags, with and without messages.
 */
export async function createRefRepo(objectFormat: "sha1" | "sha256" = "sha1"): Promise<TempRepo> {
  const work = await TempRepo.create({ objectFormat });
  const commit = async (message: string, seconds: number, parent?: string) => {
    await writeFile(
      join(work.dir, "message"),
      `tree ${tree}\n${parent === undefined ? "" : `parent ${parent}\n`}${person(seconds)}\n\n${message}\n`,
    );
    return await work.git("hash-object", "-t", "commit", "-w", "message");
  };
  const person = (seconds: number) => `author A \xe4 <a@b> ${seconds} +0100\ncommitter C <c@d> ${seconds} +0000`;
  const blob = await work.commit("file", "content\n").then(() => work.git("rev-parse", "HEAD:file"));
  const tree = await work.git("rev-parse", "HEAD^{tree}");
  const first = await commit("First", 1_500_000_000);
  const second = await commit("Second", 1_400_000_000, first);
  const side = await commit("Side", 1_600_000_000, first);
  const refs: Record<string, string> = {
    "refs/heads/main": second,
    "refs/heads/old": first,
    "refs/heads/side": side,
    "refs/remotes/origin/main": first,
    "refs/remotes/other/side": side,
    "refs/tags/v1.10": first,
    "refs/tags/v1.9": second,
    "refs/tags/a/blob": blob,
    [`refs/tags/${first}`]: side,
  };
  await work.setRefs({ ...refs, "refs/heads/\xc2x": side });
  const tag = async (name: string, target: string, type: string, rest: string) => {
    const text = `object ${target}\ntype ${type}\ntag ${name}\ntagger T <t@u> 1450000000 -0200\n${rest}`;
    await writeFile(join(work.dir, "tag"), text);
    const oid = await work.git("hash-object", "-t", "tag", "-w", "tag");
    await work.git("update-ref", `refs/tags/${name}`, oid);
    return oid;
  };
  const annotated = await tag("annotated", second, "commit", "\nTitle\n\nText\n\n");
  await tag("nested", annotated, "tag", "\nA tag of a tag\n");
  await tag("silent", first, "commit", "");
  await tag("signed", first, "commit", `\nSigned\n${signature}`);
  await tag("long", first, "commit", `\n${"x".repeat(20_000)}\n`);
  return work;
}

/** Refs as `git for-each-ref` shows them: a list of the fields of each. */
export async function listRefsWithGit(work: TempRepo, fields: readonly string[], ...args: string[]): Promise<string[][]> {
  const output = await work.git("for-each-ref", `--format=${fields.map((field) => `%(${field})`).join("%00")}`, ...args);
  return output === "" ? [] : output.split("\n").map((line) => line.split("\0"));
}
