import { CodedError, errnoOf, type KnownRepository, type RepositoryName } from "../../base/index.ts";
import type { Operation, Principal } from "../auth/index.ts";

/** The repositories that an address of git or of a page can mean, in order: as in stock git, the exact name, then with `.git` appended. */
export function gitNames(name: RepositoryName): readonly RepositoryName[] {
  const { relativePath } = name;
  return relativePath.endsWith(".git") ? [name] : [name, { ...name, relativePath: `${relativePath}.git` }];
}

/** The same for git-lfs, which appends `.git` to a URL without it. */
export function lfsNames(name: RepositoryName): readonly RepositoryName[] {
  const relativePath = /^(.*[^/])\.git$/.exec(name.relativePath)?.[1];
  return relativePath === undefined ? gitNames(name) : [name, { ...name, relativePath }];
}

/** A name, with the result of its authorization. */
export type Resolved = { readonly name: RepositoryName; readonly lookupError?: unknown } & (
  | { readonly principal: Partial<Principal> }
  | { readonly refusal: unknown }
);

export interface ResolveSteps {
  authorize(operation: Operation): Promise<Partial<Principal>>;
  /** With an id, whether the repository of that name has it. */
  exists(name: KnownRepository): Promise<boolean>;
}

/**
 * Picks the first of `names` that the caller may see and that exists, or else the first one. A name is looked up only after it is
 * authorized, so nothing in the response depends on a repository that is hidden from the caller.
 */
export async function resolveName(names: readonly RepositoryName[], access: Operation["access"], steps: ResolveSteps): Promise<Resolved> {
  let first: Resolved | undefined;
  for (const name of names) {
    const wanted = await authorized(name, access, steps);
    first ??= wanted;
    // A repository that the caller may read but not write must not divert the write to another one.
    const seen = access === "write" && isDenied(wanted) ? await authorized(name, "read", steps) : wanted;
    if (isDenied(seen)) continue;
    // Git sends credentials only after a 401, and they may reveal this name.
    if ("refusal" in seen) return { name: first.name, refusal: seen.refusal };
    try {
      if (await steps.exists({ ...name, id: seen.principal.repositoryId })) return wanted;
    } catch (lookupError) {
      // The suffix can make a name too long.
      if (CodedError.is(lookupError, "invalid_path") || errnoOf(lookupError) === "ENAMETOOLONG") continue;
      // An owner may reach the store, or a stale version may do.
      return { ...wanted, lookupError };
    }
  }
  return first as Resolved;
}

async function authorized(name: RepositoryName, access: Operation["access"], steps: ResolveSteps): Promise<Resolved> {
  try {
    return { name, principal: await steps.authorize({ access, repository: name }) };
  } catch (refusal) {
    return { name, refusal };
  }
}

function isDenied(resolved: Resolved): boolean {
  return "refusal" in resolved && CodedError.is(resolved.refusal, "permission_denied");
}
