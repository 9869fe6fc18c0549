import type { ByteString } from "../../../base/index.ts";

/** Which commits of a history are wanted, and in what order. */
export interface CommitFilter {
  /** Default: the newest first, as git walks. */
  readonly order?: "date" | "topo" | undefined;
  readonly reverse?: boolean;
  /** Default: all. */
  readonly maxCount?: number | undefined;
  readonly skip?: number;
  /** Only the commits that the revisions name themselves. */
  readonly noWalk?: boolean;
  readonly firstParent?: boolean;
  /** Leaves out commits with more parents than this. */
  readonly maxParents?: number | undefined;
  /** Committed at or before this Unix time. */
  readonly beforeSeconds?: number | undefined;
  /** Committed at or after this time. */
  readonly afterSeconds?: number | undefined;
  /** A basic regular expression for `NAME <MAIL>`. */
  readonly author?: ByteString | undefined;
  /** Basic regular expressions; the message has to match one of them. */
  readonly messages?: readonly ByteString[];
  /** Whether `author` and `messages` are case-insensitive. */
  readonly ignoreCase?: boolean;
  /** Only commits that change one of these. */
  readonly paths?: readonly ByteString[];
  /** Whether `paths` are literal. Default: pathspecs, with wildcards. */
  readonly literalPaths?: boolean;
}

/** The flags of `git rev-list` and `git log` for a filter. */
export function walkFlags(filter: CommitFilter): readonly ByteString[] {
  const flags: ByteString[] = [];
  const add = (flag: string, value: number | ByteString | undefined) => value !== undefined && flags.push(`${flag}=${value}`);
  if (filter.order) flags.push(`--${filter.order}-order`);
  if (filter.reverse) flags.push("--reverse");
  if (filter.noWalk) flags.push("--no-walk");
  if (filter.firstParent) flags.push("--first-parent");
  add("--max-count", filter.maxCount);
  add("--skip", filter.skip || undefined);
  add("--max-parents", filter.maxParents);
  add("--before", gitDate(filter.beforeSeconds));
  add("--after", gitDate(filter.afterSeconds));
  add("--author", filter.author);
  for (const pattern of filter.messages ?? []) add("--grep", pattern);
  if (filter.ignoreCase) flags.push("--regexp-ignore-case");
  return flags;
}

/** The paths of a filter as git takes them after `--`. */
export function pathspecs({ paths = [], literalPaths }: CommitFilter): readonly ByteString[] {
  return literalPaths ? paths.map((path) => `:(literal)${path}`) : paths;
}

/** With `@`, git parses even small numbers as Unix time. */
function gitDate(seconds: number | undefined): string | undefined {
  return seconds === undefined ? undefined : `@${Math.max(0, Math.floor(seconds))} +0000`;
}
