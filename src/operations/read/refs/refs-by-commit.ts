import { type ByteString, type Steps, sortSteps } from "../../../base/index.ts";
import type { RefEntry, RefSnapshot } from "../../../refs/index.ts";
import { compileGlob, literalPrefix } from "./glob.ts";

/**
 * The names of the refs that point to each commit, by its id, in the order in which `git log --decorate` shows them: HEAD and its branch, then
 * the others, the last name first. `patterns` are names, the starts of names up to a slash, or globs.
 */
export function* refsByCommit(
  { refs, head }: Pick<RefSnapshot, "refs" | "head">,
  patterns: readonly ByteString[],
): Steps<ReadonlyMap<string, readonly ByteString[]>> {
  const names = new Set<ByteString>();
  for (const pattern of patterns) {
    const fullPattern = pattern === "HEAD" || pattern.startsWith("refs/") ? pattern : `refs/${pattern}`;
    if (fullPattern === "HEAD") names.add("HEAD");
    yield 4;
    yield* addMatching(names, refs, fullPattern);
  }
  const found = new Map<string, ByteString[]>();
  const includesHead = names.has("HEAD");
  const add = (ref: RefEntry | undefined, name: ByteString) => {
    if (!ref) return;
    const oid = ref.peeled ?? ref.oid;
    const known = found.get(oid);
    if (known) known.push(name);
    else found.set(oid, [name]);
  };
  if (includesHead) {
    add(refs.get(head), "HEAD");
    if (names.has(head)) add(refs.get(head), head);
  }
  for (const name of yield* sortSteps([...names], (a, b) => (a < b ? 1 : -1))) {
    yield 1;
    if (name !== "HEAD" && !(includesHead && name === head)) add(refs.get(name), name);
  }
  return found;
}

function* addMatching(names: Set<ByteString>, refs: RefSnapshot["refs"], pattern: ByteString): Steps<void> {
  const prefix = literalPrefix(pattern);
  const glob = prefix.length < pattern.length ? compileGlob(pattern, true) : undefined;
  for (const ref of refs.withPrefix(prefix)) {
    const rest = ref.name.slice(pattern.length);
    if (glob ? glob(ref.name) : rest === "" || rest.startsWith("/") || pattern.endsWith("/")) names.add(ref.name);
    yield 1;
  }
}
