import { toByteString } from "../../base/index.ts";
import type { ObjectInfo } from "../../git/index.ts";
import type { RefEntry } from "../../refs/index.ts";
import type { RepositoryVersion } from "../../repository/index.ts";
import { decodeBytes } from "../../web/index.ts";
import { ApiFailure } from "../api-failure.ts";
import { revisionNamed } from "../place.ts";
import { foundAt } from "../reads/open.ts";
import { shownText } from "../shapes/text.ts";

/** Branches or tags. */
export interface RefKind {
  /** What their addresses begin with. */
  readonly address: "branches" | "tags";
  readonly prefix: "refs/heads/" | "refs/tags/";
}

/** The ref that an address names. Errors: `ApiFailure` if it does not exist. */
export function refAt({ refs }: Pick<RepositoryVersion, "refs">, { prefix }: RefKind, raw: string): RefEntry {
  const name = decodeBytes(raw);
  const ref = refs.get(prefix + name);
  if (ref) return ref;
  throw new ApiFailure(404, "no such ref; omit the name to list the refs", { details: shownText("name", name) });
}

/** The object that a ref is to have. A branch can only have a commit. Errors: `ApiFailure`. */
export async function targetOf(version: RepositoryVersion, kind: RefKind, text: string, signal: AbortSignal): Promise<ObjectInfo> {
  const place = { revision: revisionNamed(version, toByteString(text)), path: "" };
  const wish = kind.address === "branches" ? ({ as: "commit" } as const) : {};
  return await foundAt(place, ({ revision }) => version.describeObject(revision, wish, signal));
}
