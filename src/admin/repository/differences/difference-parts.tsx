import type { Child } from "hono/jsx";
import { type ByteString, type KnownRepository, startDeadline } from "../../../base/index.ts";
import { type CountedFiles, countedFiles, type DifferenceLimits, fileDifferences, type TreePair } from "../../../content/index.ts";
import { treeOid } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { within } from "../../layout/within.ts";
import type { PagesDeps } from "../../pages-deps.ts";
import { ChangedPath, FileSection, fileAnchor, LineCounts, longPatchBytes } from "./file-section.tsx";

/** Two commits to compare, and how the page shows them. */
export interface ShownDifferences {
  readonly repository: KnownRepository;
  readonly version: RepositoryVersion;
  /** Undefined for the first commit of a history, where every file is new. */
  readonly oldCommit: string | undefined;
  readonly newCommit: string;
  /** The only file to show; "" for all. */
  readonly path: ByteString;
  readonly isSplit: boolean;
  /** The address of the page with the changes of one file, or of all for "". */
  readonly urlOf: (path: ByteString) => string;
  /** The address of the same changes as plain text. */
  readonly plainUrl: string;
}

/** What a page with all files shows. */
const pageLimits: DifferenceLimits = {
  stopAt: { files: 3000, lines: Number.POSITIVE_INFINITY, bytes: Number.POSITIVE_INFINITY },
  collapseAfter: { files: 3000, lines: 3000, bytes: 250_000 },
  patchBytes: longPatchBytes,
};
/** What a page with one file shows. */
const fileLimits: DifferenceLimits = { patchBytes: 1024 * 1024 };
const maxListed = 1000;
const countingMs = 1000;
const comparingMs = 10_000;

/** The parts of a page that show what changed: a list of the files, then each file. */
export async function* differenceParts(shown: ShownDifferences, deps: PagesDeps, signal: AbortSignal): AsyncGenerator<Child> {
  const { version, oldCommit, newCommit, path, urlOf } = shown;
  const trees: TreePair = { oldTree: oldCommit ?? treeOid(new Uint8Array(), version.objectFormat), newTree: newCommit };
  const counted = await within(deps, countingMs, (soon) => countedFiles(version, trees, { most: maxListed }, soon), signal);
  yield <FileList counted={counted} shown={shown} />;

  using deadline = startDeadline(deps.clock, comparingMs, signal);
  const options = { limits: path === "" ? pageLimits : fileLimits, paths: path === "" ? [] : pathsOf(path, counted) };
  let lastPath: ByteString | undefined;
  try {
    for await (const difference of fileDifferences(version, trees, options, deadline.signal)) {
      if (difference.isOverflow) {
        yield <LeftOut why="Too many files to show them all." url={shown.plainUrl} />;
        return;
      }
      const { path: filePath } = difference.file;
      const ownUrl = path === "" ? urlOf(filePath) : undefined;
      yield <FileSection {...shown} difference={difference} ownUrl={ownUrl} isTarget={filePath !== lastPath} />;
      lastPath = filePath;
    }
    if (path !== "" && lastPath === undefined) yield <p>No net change to this file.</p>;
  } catch (error) {
    if (!deadline.signal.aborted || signal.aborted) throw error;
    yield <LeftOut why="The diff of the remaining files timed out." url={shown.plainUrl} />;
  }
}

/** Git finds a renamed file only if it looks at both names. */
function pathsOf(path: ByteString, counted: CountedFiles | undefined): readonly ByteString[] {
  const oldPath = counted?.files.find((one) => one.path === path)?.oldPath ?? path;
  return [...new Set([oldPath, path])].map((one) => `:(literal)${one}`);
}

function LeftOut({ why, url }: { readonly why: string; readonly url: string }): Child {
  return (
    <p class="notice">
      {why} <a href={url}>View the full diff as plain text</a>
    </p>
  );
}

function FileList({ counted, shown }: { readonly counted: CountedFiles | undefined; readonly shown: ShownDifferences }): Child {
  const { path, isSplit, urlOf, plainUrl } = shown;
  return (
    <>
      <div class="bar">
        <h2>{path === "" ? <Sums counted={counted} /> : "One changed file"}</h2>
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

function Sums({ counted }: { readonly counted: CountedFiles | undefined }): Child {
  if (!counted) return "Many changed files";
  const { count, linesAdded, linesRemoved } = counted;
  return (
    <>
      {count === 1 ? "1 changed file" : `${count} changed files`} <LineCounts added={linesAdded} removed={linesRemoved} />
    </>
  );
}
