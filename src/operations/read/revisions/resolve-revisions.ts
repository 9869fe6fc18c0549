import { type ByteString, CodedError, forEachInSlices, nextSlice, Slices, trimTrailing } from "../../../base/index.ts";
import { maxRefNameBytes, oidLength, resolveRevision } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { compileGlob } from "../refs/glob.ts";
import { isPseudoRevision, splitRevisionPath } from "./check-revisions.ts";

type Version = Pick<RepositoryVersion, "refs" | "head" | "objectFormat" | "symbolicRefs" | "describeObject">;

/**
 * Converts `git rev-list` revisions to lines for its stdin that name objects by id, so that git does not need the refs. Supports names,
 * `^NAME`, ranges, `REVISION:PATH`, `--all`, `--branches`, `--tags`, `--glob` and `--not`. Errors: `not_found` if a revision does not
 * resolve, `invalid_argument`.
 */
export async function resolveRevisions(
  version: Version,
  revisions: readonly ByteString[],
  signal: AbortSignal,
): Promise<ReadonlySet<ByteString>> {
  const lines = new Set<ByteString>();
  let isExcluding = false;
  const add = (name: ByteString, exclude: boolean) => lines.add(exclude === isExcluding ? name : `^${name}`);
  const slices = new Slices();
  for (const revision of revisions) {
    if (slices.isOver(4)) await nextSlice();
    signal.throwIfAborted();
    const range = revision.includes(":") ? undefined : /^(.*?)(\.{2,3})(.*)$/s.exec(revision);
    if (revision === "--not") isExcluding = !isExcluding;
    else if (isPseudoRevision(revision)) {
      await forEachInSlices(oidsOf(version, revision), (oid) => void (oid && add(oid, false)));
    } else if (range) {
      const from = await resolve(version, range[1] || "HEAD", signal);
      const to = await resolve(version, range[3] || "HEAD", signal);
      if (range[2] === "..") {
        add(from, true);
        add(to, false);
      } else if (isExcluding) {
        add(from, false);
        add(to, false);
      } else lines.add(`${from}...${to}`);
    } else if (revision.startsWith("^")) add(await resolve(version, revision.slice(1), signal), true);
    else add(await resolve(version, revision, signal), false);
  }
  return lines;
}

async function resolve(version: Version, text: ByteString, signal: AbortSignal): Promise<ByteString> {
  const { revision, path: rawPath } = splitRevisionPath(text);
  const path = rawPath && trimTrailing(rawPath, "/");
  const found = resolveRevision(version, revision);
  if (found?.fromRef && path === undefined && found.suffix === "" && found.oid.length === oidLength(version.objectFormat)) return found.oid;
  const object = found && (await version.describeObject(revision, path === undefined ? {} : { as: "tree", path }, signal));
  if (!object) throw new CodedError("not_found", "revision not found", { revision: text.slice(0, 200) });
  // Given the path, git prints the paths below it relative to the root. It would misparse a path with these characters.
  if (!path || /\n|\.\./.test(path)) return object.oid;
  const root = await version.describeObject(revision, { as: "tree" }, signal);
  return root ? `${root.oid}:${path}` : object.oid;
}

/** The ids that an option such as `--branches=v*` stands for. A pattern without a wildcard names a directory of refs. Undefined stands for a ref that does not match. */
function* oidsOf({ refs, head }: Version, option: ByteString): Generator<string | undefined> {
  if (option.length > maxRefNameBytes) throw new CodedError("invalid_argument", `a ref pattern may have at most ${maxRefNameBytes} bytes`);
  const equals = option.indexOf("=");
  const kind = equals === -1 ? option : option.slice(0, equals);
  const prefix = { "--all": "refs/", "--branches": "refs/heads/", "--tags": "refs/tags/", "--glob": "refs/" }[kind];
  if (prefix === undefined) return;
  let matches: ((name: ByteString) => boolean) | undefined;
  if (equals !== -1) {
    const pattern = option.slice(equals + 1);
    const fullPattern = kind === "--glob" && pattern.startsWith("refs/") ? pattern : prefix + pattern;
    matches = compileGlob(/[*?[]/.test(pattern) ? fullPattern : `${fullPattern.replace(/\/$/, "")}/*`, true);
  }
  for (const { name, oid } of refs.withPrefix(prefix)) yield !matches || matches(name) ? oid : undefined;
  const detached = kind === "--all" ? refs.get(head) : undefined;
  if (detached) yield detached.oid;
}
