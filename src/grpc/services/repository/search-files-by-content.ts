import { posix } from "node:path";
import { type ByteString, CodedError, toByteString } from "../../../base/index.ts";
import { limitMatches, searchContent } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { quoted } from "../quoted.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { dataMessages } from "../smart-http/byte-messages.ts";
import { checkSearch } from "./check-search.ts";

const maxPathspecs = 32;
const maxPathspecBytes = 1000;
/** Other magic, such as `attr`, costs work for each path. */
const supportedMagic: ReadonlySet<string> = new Set(["exclude", "glob", "icase", "literal"]);

/** A size-limited match is buffered in memory, so larger limits are capped at this. */
const maxBufferedBytes = 64 * 1024 ** 2;

/** SearchFilesByContent: the lines of a revision that match a regular expression, with two lines of context. */
export function searchFilesByContent(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (
    request: RequestOf<"SearchFilesByContent">,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"SearchFilesByContent">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const displayName = checkSearch(request);
    const pattern = toByteString(request.query);
    const paths = checkPathspecs(request.pathspecs);
    await using version = await openForRead(deps, name, call);
    const tree = await version.describeObject(displayName, { as: "tree" }, call.signal);
    if (!tree) return;
    const parts = searchContent(version, { oid: tree.oid, displayName, pattern, paths }, call.signal);
    for await (const part of limitMatches(parts, {
      maxMatches: request.limit,
      maxMatchBytes: Math.min(request.maxMatchBytes, maxBufferedBytes),
    })) {
      if (part === "end") yield { endOfMatch: true };
      else for await (const { data } of dataMessages([part.data])) yield { matchData: data };
    }
  };
}

/** Checks the pathspecs of a search. Errors: `invalid_argument`. */
function checkPathspecs(pathspecs: readonly Buffer[]): readonly ByteString[] {
  if (pathspecs.length > maxPathspecs) throw new CodedError("invalid_argument", `too many pathspecs: at most ${maxPathspecs} are allowed`);
  return pathspecs.map((bytes) => {
    const pathspec = bytes.toString("latin1");
    const problem = problemOf(pathspec);
    if (problem !== undefined) throw new CodedError("invalid_argument", `invalid pathspec ${quoted(pathspec.slice(0, 200))}: ${problem}`);
    return pathspec;
  });
}

function problemOf(pathspec: ByteString): string | undefined {
  if (pathspec.length > maxPathspecBytes) return "pathspec exceeds maximum length";
  if (pathspec.includes("\0")) return "pathspec contains a NUL byte";
  const [prefix = "", long, short = ""] = /^:(?:\(([^)]*)\)|([!^"#%&',\-/;<=>@_`~(]*):?)/.exec(pathspec) ?? [];
  const magic = long?.split(",") ?? [];
  if (/[^!^]/.test(short) || magic.some((word) => !supportedMagic.has(word))) return "unsupported pathspec magic";
  if (magic.includes("glob") && magic.includes("literal")) return 'pathspec magic "glob" and "literal" are incompatible';
  const pattern = pathspec.slice(prefix.length);
  if (pattern === "") return "empty pathspec pattern";
  return /^(?:\/|\.\.(?:\/|$))/.test(posix.normalize(pattern)) ? "pathspec is outside the repository" : undefined;
}
