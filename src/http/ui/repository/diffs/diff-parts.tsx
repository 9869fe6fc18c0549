import type { Child } from "hono/jsx";
import { type ByteString, startDeadline } from "../../../../base/index.ts";
import { treeOid } from "../../../../git/index.ts";
import { type CountedFiles, countedFiles, type DiffLimits, fileDiffs, type TreePair } from "../../../../operations/read/index.ts";
import type { RepositoryVersion } from "../../../../repository/index.ts";
import type { LinkedRepository } from "../../layout/page-url.ts";
import { withTimeLimit } from "../../layout/with-time-limit.ts";
import type { PagesDeps } from "../../page.ts";
import { ChangedPath, FileSection, fileAnchor, LineCounts, longPatchBytes } from "./file-section.tsx";
import { DiffDecoder } from "./readable-diff.ts";

/** Two commits to compare, and how the page shows them. */
export interface DiffView {
  readonly repository: LinkedRepository;
  readonly version: RepositoryVersion;
  /** Undefined for a root commit, where every file is new. */
  readonly oldCommit: string | undefined;
  readonly newCommit: string;
  /** The only file to show; "" for all. */
  readonly path: ByteString;
  readonly isSplit: boolean;
  /** The URL of the diff page of one file, or of all files for "". */
  readonly urlOf: (path: ByteString) => string;
  /** The URL of the same diff as plain text. */
  readonly plainUrl: string;
}

/** The limits of a page with all files. */
const pageLimits: DiffLimits = {
  stopAt: { files: 3000, lines: Number.POSITIVE_INFINITY, bytes: Number.POSITIVE_INFINITY },
  collapseAfter: { files: 3000, lines: 3000, bytes: 250_000 },
  patchBytes: longPatchBytes,
};
const maxPatchBytes = 1024 * 1024;
/** The limits of a page with one file. */
const fileLimits: DiffLimits = { patchBytes: maxPatchBytes };
const maxListed = 1000;
const statsTimeoutMs = 1000;
const recountTimeoutMs = 2000;
const diffTimeoutMs = 10_000;

/** The parts of a diff page: the file list, then each file's diff. */
export async function* diffParts(view: DiffView, deps: PagesDeps, signal: AbortSignal): AsyncGenerator<Child> {
  const { version, oldCommit, newCommit, path, urlOf } = view;
  const trees: TreePair = { oldTree: oldCommit ?? treeOid(new Uint8Array(), version.objectFormat), newTree: newCommit };
  const counted = await withTimeLimit(
    deps,
    statsTimeoutMs,
    (deadlineSignal) => countedFiles(version, trees, { most: maxListed }, deadlineSignal),
    signal,
  );
  const decoder = new DiffDecoder(version, oldCommit, newCommit, path === "" ? longPatchBytes : maxPatchBytes);
  const recount = async (deadlineSignal: AbortSignal) => counted && (await decoder.recount(counted, deadlineSignal));
  const recounted = path === "" ? await withTimeLimit(deps, recountTimeoutMs, recount, signal) : undefined;
  yield <FileList counted={recounted ?? counted} view={view} />;

  using deadline = startDeadline(deps.clock, diffTimeoutMs, signal);
  const options = { limits: path === "" ? pageLimits : fileLimits, paths: path === "" ? [] : pathsOf(path, counted) };
  let lastPath: ByteString | undefined;
  try {
    for await (const diff of fileDiffs(version, trees, options, deadline.signal)) {
      if (diff.isOverflow) {
        yield <OmittedNotice why="Too many files to show them all." url={view.plainUrl} />;
        return;
      }
      const { path: filePath } = diff.file;
      const ownUrl = path === "" ? urlOf(filePath) : undefined;
      const readable = await decoder.decode(diff, deadline.signal);
      yield <FileSection {...view} diff={readable} ownUrl={ownUrl} isTarget={filePath !== lastPath} />;
      lastPath = filePath;
    }
    if (path !== "" && lastPath === undefined) yield <p>No net change to this file.</p>;
  } catch (error) {
    if (!deadline.signal.aborted || signal.aborted) throw error;
    yield <OmittedNotice why="The diff of the remaining files timed out." url={view.plainUrl} />;
  }
}

/** Git detects a rename only if the pathspec includes both names. */
function pathsOf(path: ByteString, counted: CountedFiles | undefined): readonly ByteString[] {
  const oldPath = counted?.files.find((one) => one.path === path)?.oldPath ?? path;
  return [...new Set([oldPath, path])].map((one) => `:(literal)${one}`);
}

function OmittedNotice({ why, url }: { readonly why: string; readonly url: string }): Child {
  return (
    <p class="notice">
      {why} <a href={url}>View the full diff as plain text</a>
    </p>
  );
}

function FileList({ counted, view }: { readonly counted: CountedFiles | undefined; readonly view: DiffView }): Child {
  const { path, isSplit, urlOf, plainUrl } = view;
  return (
    <>
      <div class="bar">
        <h2>{path === "" ? <Totals counted={counted} /> : "One changed file"}</h2>
        <nav aria-label="Changes">
          {path !== "" && <a href={urlOf("")}>All files</a>}
          <a href={urlOf(path)} aria-current={isSplit ? undefined : "true"}>
            Unified
          </a>
          <a href={`${urlOf(path)}?view=split`} aria-current={isSplit ? "true" : undefined}>
            Side by side
          </a>
          <a href={plainUrl}>Plain text</a>
        </nav>
      </div>
      {path === "" && counted && counted.count > 1 && (
        <details class="changed-files" open={counted.count <= 30}>
          <summary>Files</summary>
          <ul>
            {counted.files.map((file) => (
              <li>
                <a href={`#${fileAnchor(file.path)}`}>
                  <ChangedPath file={file} />
                </a>{" "}
                {file.isBinary ? <span class="quiet">binary</span> : <LineCounts added={file.linesAdded} removed={file.linesRemoved} />}
              </li>
            ))}
          </ul>
          {counted.count > counted.files.length && <p class="quiet">and {counted.count - counted.files.length} more</p>}
        </details>
      )}
    </>
  );
}

function Totals({ counted }: { readonly counted: CountedFiles | undefined }): Child {
  if (!counted) return "Many changed files";
  const { count, linesAdded, linesRemoved } = counted;
  return (
    <>
      {count === 1 ? "1 changed file" : `${count} changed files`} <LineCounts added={linesAdded} removed={linesRemoved} />
    </>
  );
}
