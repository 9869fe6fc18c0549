import { posix } from "node:path";
import { type ByteString, CodedError, mapInSlices, toByteString } from "../../../base/index.ts";
import { type ArchiveOptions, archive } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { withErrorPrefix } from "../error-prefix.ts";
import { quoted } from "../quoted.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { dataMessages } from "../smart-http/byte-messages.ts";

/** The decoder keeps numbers that the .proto file does not define, so the key may be a number. */
const formats: Readonly<Partial<Record<string | number, ArchiveOptions["format"]>>> = {
  ZIP: "zip",
  TAR: "tar",
  TAR_GZ: "tar.gz",
  TAR_BZ2: "tar.bz2",
};

/** GetArchive: the files of a commit, or some of them, as an archive. */
export function getArchive(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "openLfsObject">) {
  return async function* (request: RequestOf<"GetArchive">, call: CallContext): AsyncGenerator<ResponseOf<"GetArchive">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const format = formats[request.format];
    const path = cleanPath(request.path.toString("latin1"));
    const exclude = await mapInSlices(request.exclude, (one) => cleanPath(one.toString("latin1")));
    const revision = toByteString(request.commitId);
    withErrorPrefix("invalid commitId", () => checkRevision(revision));
    if (!format) throw new CodedError("invalid_argument", "invalid format");
    await using version = await openForRead(deps, name, call);
    const chosen = await resolveSelection(version, revision, { path, exclude }, request, call.signal);
    const project = { ...name, glRepository: request.repository?.glRepository ?? "" };
    const options = {
      format,
      prefix: `${toByteString(request.prefix)}/`,
      path: chosen.path,
      exclude: chosen.exclude,
      ...(request.includeLfsBlobs
        ? { openLfsObject: (sha256: string, signal: AbortSignal) => deps.openLfsObject(project, sha256, signal) }
        : {}),
    };
    yield* dataMessages(archive(version, chosen.oid, options, call.signal));
  };
}

interface PathSelection {
  /** Undefined means everything. */
  readonly path: ByteString | undefined;
  readonly exclude: readonly ByteString[];
}

/** Normalizes a path; "." is the root. Errors: `invalid_argument` if it escapes the root. */
function cleanPath(path: ByteString): ByteString {
  const clean = posix.normalize(`./${path}`).replace(/\/$/, "");
  if (clean === ".." || clean.startsWith("../")) throw new CodedError("invalid_argument", "relative path escapes root directory");
  return clean;
}

/** Resolves the commit or tree to archive, and the paths relative to it. Errors: `failed_precondition` if a path does not exist. */
async function resolveSelection(
  version: RepositoryVersion,
  revision: ByteString,
  { path, exclude }: PathSelection & { readonly path: ByteString },
  request: RequestOf<"GetArchive">,
  signal: AbortSignal,
): Promise<PathSelection & { readonly oid: string }> {
  const isRoot = path === ".";
  const root =
    (await version.describeObject(revision, { as: "commit" }, signal)) ?? (await version.describeObject(revision, { as: "tree" }, signal));
  const at = (below: ByteString) => version.describeObject(revision, { as: "tree", ...(below === "." ? {} : { path: below }) }, signal);
  const found = root && (await at(path));
  const missing = (text: string, message: object, one: ByteString) =>
    new DetailedError("failed_precondition", `${text} doesn't exist`, { type: "gitaly.GetArchiveError", message }, { path: one });
  if (!root) throw new CodedError("failed_precondition", "path doesn't exist", { path });
  if (!found) throw missing("path", { archivePathNotFound: { path: request.path } }, path);
  if (isRoot && found.sizeBytes === 0) throw missing("path", { emptyRootTree: {} }, path);
  for (const [index, one] of exclude.entries()) {
    if (!(await at(one))) throw missing(`exclude[${index}]`, { excludePathNotFound: { index, path: request.exclude[index] } }, one);
  }
  if (!request.elidePath || isRoot) return { oid: root.oid, path: isRoot ? undefined : path, exclude };
  const stray = exclude.find((one) => !one.startsWith(`${path}/`));
  if (stray !== undefined) {
    throw new CodedError("invalid_argument", `invalid exclude: ${quoted(stray)} is not a subdirectory of ${quoted(path)}`);
  }
  if (found.type !== "tree") throw new CodedError("failed_precondition", "path is not a directory", { path });
  return { oid: found.oid, path: undefined, exclude: exclude.map((one) => one.slice(path.length + 1)) };
}
