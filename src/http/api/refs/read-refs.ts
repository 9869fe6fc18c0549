import { afterPollPhase, type ByteString } from "../../../base/index.ts";
import type { RefEntry } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { nameFilter } from "../name-filter.ts";

/** Yields to the event loop after this many names. */
const namesPerYield = 4096;

interface RefQuery {
  readonly limit: number;
  readonly cursor?: string | undefined;
  readonly name?: string | undefined;
}

/** One page of the refs whose names start with `prefix`, and the cursor of the next page. */
export async function readRefs(
  { refs }: Pick<RepositoryVersion, "refs">,
  prefix: ByteString,
  { limit, cursor = "", name }: RefQuery,
): Promise<{ readonly found: readonly RefEntry[]; readonly next: string | undefined }> {
  const after = prefix + Buffer.from(cursor, "base64url").toString("latin1");
  const isWanted = nameFilter(name);
  const found: RefEntry[] = [];
  let seen = 0;
  for (const ref of refs.withPrefix(prefix)) {
    if (++seen % namesPerYield === 0) await afterPollPhase();
    if (ref.name <= after || !isWanted(ref.name.slice(prefix.length))) continue;
    if (found.length === limit) {
      const last = found.at(-1)?.name.slice(prefix.length) ?? "";
      return { found, next: Buffer.from(last, "latin1").toString("base64url") };
    }
    found.push(ref);
  }
  return { found, next: undefined };
}
