import type { ByteString } from "../../../base/index.ts";
import type { RemoteRefs } from "../../../git/index.ts";
import { isAncestor } from "../../../operations/read/index.ts";
import { listRefs } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";

export interface MirrorRules {
  /** Branch names in which `*` matches anything. Empty: all branches. Tags are always mirrored. */
  readonly branches: readonly ByteString[];
  /** Whether divergent refs of the remote, which have commits that the local refs lack, are kept. Then nothing is deleted either. */
  readonly keepsDivergent: boolean;
}

export interface MirrorPlan {
  /** The default branch comes first, because a new remote takes its HEAD from the first push. Without an `oid`, the ref is deleted. */
  readonly pushes: readonly { readonly name: ByteString; readonly oid?: string }[];
  readonly divergent: readonly ByteString[];
}

const heads = "refs/heads/";

/** Decides what a push mirror sends. A ref that only the remote has is deleted if the default branch contains its commit. */
export async function planMirror(
  version: RepositoryVersion,
  remote: RemoteRefs,
  rules: MirrorRules,
  signal: AbortSignal,
): Promise<MirrorPlan> {
  const { branches, keepsDivergent } = rules;
  const isMirrored = (name: ByteString) =>
    name !== "HEAD" &&
    !remote.targets.has(name) &&
    !version.symbolicRefs.has(name) &&
    (!name.startsWith(heads) || branches.length === 0 || branches.some((pattern) => matches(pattern, name.slice(heads.length))));
  const contains = async (newer: string, older: string) => {
    const [from, to] = await Promise.all([older, newer].map((oid) => version.describeObject(oid, { as: "commit" }, signal)));
    return from !== undefined && to !== undefined && (await isAncestor(version, { older: from.oid, newer: to.oid }, signal));
  };
  const updates: { name: ByteString; oid: string }[] = [];
  const divergent: ByteString[] = [];
  for (const { name, oid } of await listRefs(version.refs, [heads, "refs/tags/"])) {
    const theirs = remote.refs.get(name);
    if (theirs === oid || !isMirrored(name)) continue;
    if (keepsDivergent && theirs !== undefined && !(await contains(oid, theirs))) divergent.push(name);
    else updates.push({ name, oid });
  }
  const deletions: { name: ByteString }[] = [];
  const head = keepsDivergent ? undefined : version.refs.get(version.head);
  for (const [name, oid] of remote.refs) {
    if (head && !version.refs.get(name) && isMirrored(name) && (await contains(head.oid, oid))) deletions.push({ name });
  }
  const isDefault = ({ name }: { readonly name: ByteString }) => name === version.head;
  // A deleted ref may conflict with a new one.
  return { pushes: [...updates.filter(isDefault), ...deletions, ...updates.filter((update) => !isDefault(update))], divergent };
}

/** Takes linear time in the number of wildcards, unlike a regular expression. */
function matches(pattern: ByteString, name: ByteString): boolean {
  const [first = "", ...parts] = pattern.split("*");
  const last = parts.pop();
  if (last === undefined) return name === first;
  let at = name.startsWith(first) ? first.length : -1;
  for (const part of parts) {
    const found = at === -1 ? -1 : name.indexOf(part, at);
    at = found === -1 ? -1 : found + part.length;
  }
  return at !== -1 && name.length - last.length >= at && name.endsWith(last);
}
