import { createGzip } from "node:zlib";
import { type ByteString, CodedError, linkSignals, pipeThrough, sharedAbortController } from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { ByteStream } from "../byte-stream.ts";
import { type ArchivedFile, archivedFiles, type OpenLfsObject } from "./archived-files.ts";
import { TarReader } from "./tar-reader.ts";
import { type TarEntry, withSize, writeTar } from "./write-tar.ts";
import { writeZip } from "./write-zip.ts";

export interface ArchiveOptions {
  readonly format: "tar" | "tar.gz" | "tar.bz2" | "zip";
  /** Prepended to each path, for example `project-1.0/`. */
  readonly prefix: ByteString;
  /** The file or directory to archive. Default: everything. */
  readonly path?: ByteString | undefined;
  /** Files and directories to exclude. */
  readonly exclude?: readonly ByteString[];
  /** Default: LFS pointers are archived as they are. */
  readonly openLfsObject?: OpenLfsObject | undefined;
}

/**
 * Archives a commit or tree, as `git archive` does, honouring `export-ignore` and `export-subst` in `.gitattributes`. Errors: `git_failed`,
 * `failed_precondition` if the node has no program for the format.
 */
export async function* archive(
  version: Pick<RepositoryVersion, "output">,
  oid: string,
  options: ArchiveOptions,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const { format, openLfsObject } = options;
  if (format === "zip" && !openLfsObject) {
    yield* fromGit(version, oid, "zip", options, signal);
    return;
  }
  const plain = fromGit(version, oid, "tar", options, signal);
  if (!openLfsObject) {
    yield* compressed(version, plain, format, signal);
    return;
  }
  const stream = new ByteStream(plain);
  // After an error, an LFS object may be open that will never be read.
  const ended = sharedAbortController();
  using reading = linkSignals(signal, ended.signal);
  try {
    const tar = new TarReader(stream);
    const files = archivedFiles(tar, openLfsObject, reading.signal);
    yield* format === "zip" ? writeZip(files, () => tar.comment) : compressed(version, writeTar(toTarEntries(files)), format, signal);
    // Drain the output, so that git's exit status is checked.
    while (await stream.next());
  } finally {
    ended.abort(new CodedError("cancelled", "the archive has ended"));
    await stream.close();
  }
}

/** Files other than LFS objects keep the headers that git wrote. */
async function* toTarEntries(files: AsyncIterable<ArchivedFile>): AsyncGenerator<TarEntry> {
  for await (const { header, sizeBytes, content } of files) {
    yield { blocks: sizeBytes === header.sizeBytes ? header.blocks : withSize(header.blocks, sizeBytes), sizeBytes, content };
  }
}

function fromGit(
  version: Pick<RepositoryVersion, "output">,
  oid: string,
  format: "tar" | "zip",
  { prefix, path, exclude = [] }: ArchiveOptions,
  signal: AbortSignal,
): AsyncIterable<Uint8Array> {
  const paths = [...(path === undefined ? [] : [`:(literal)${path}`]), ...exclude.map((one) => `:(exclude,literal)${one}`)];
  const flags = [`--format=${format}`, `--prefix=${prefix}`];
  // `export-subst` may need the names of the commit's branches and tags.
  const command = { command: "archive", flags, revisions: [oid], ...(paths.length > 0 ? { paths } : {}), withRefs: true } as const;
  return version.output(command, signal);
}

async function* compressed(
  version: Pick<RepositoryVersion, "output">,
  tar: AsyncIterable<Uint8Array>,
  format: ArchiveOptions["format"],
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  if (format === "tar.gz") yield* pipeThrough(tar, createGzip());
  else if (format !== "tar.bz2") yield* tar;
  else {
    try {
      yield* version.output({ command: "bzip2", flags: ["--stdout"], input: tar }, signal);
    } catch (error) {
      if (!CodedError.is(error, "git_failed") || error.fields["problem"] !== "ENOENT") throw error;
      throw new CodedError("failed_precondition", "this node has no program bzip2", {}, { cause: error });
    }
  }
}
