import type { ObjectInfo } from "../../git/index.ts";
import { readLines } from "../../git/index.ts";
import type { RepositoryVersion } from "../../repository/index.ts";

/** The types of many objects, by their full ids. Those that the repository lacks are left out. Errors: `git_failed`. */
export async function objectTypes(
  repository: Pick<RepositoryVersion, "output">,
  oids: Iterable<string>,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, ObjectInfo["type"]>> {
  const types = new Map<string, ObjectInfo["type"]>();
  const input = Array.from(new Set(oids), (oid) => `${oid}\n`).join("");
  if (input === "") return types;
  for await (const lines of readLines(repository.output({ command: "cat-file", flags: ["--batch-check"], input }, signal))) {
    for (const [oid = "", type, size] of lines.map((line) => line.split(" ")))
      if (size !== undefined) types.set(oid, type as ObjectInfo["type"]);
  }
  return types;
}
