import { type Clock, CodedError, type Placement } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { gainedOwners, type MemberInfo, type MemberView, ownersOf, ringWith, ringWithout } from "../../routing/index.ts";

export interface HandOverDeps {
  readonly storageName: string;
  /** The weight that this node keeps. Default: 0, it leaves the ring. */
  readonly weight?: number;
  /** The repositories that this node's calls use, most recently used first. */
  readonly paths: readonly string[];
  readonly placementOf: (relativePath: string) => Placement;
  /** Has another node fetch repositories. Yields once for each. */
  readonly warmOn: (
    member: MemberInfo,
    relativePaths: readonly string[],
    signal: AbortSignal,
  ) => AsyncIterable<{ readonly relativePath: string; readonly problem: string }>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Which node will own which repositories once the nodes `leaving` have left the ring, or this one has another weight. Considers only those
 * that this node owns now.
 */
export function successors(
  view: MemberView,
  leaving: ReadonlySet<string>,
  { storageName, weight = 0, paths, placementOf }: Pick<HandOverDeps, "storageName" | "weight" | "paths" | "placementOf">,
): ReadonlyMap<MemberInfo, readonly string[]> {
  const own = view.ring.sites.find(({ name }) => name === view.self);
  const others = ringWithout(view.ring, leaving);
  const next = own && weight > 0 ? ringWith(others, { ...own, weight }) : others;
  const members = new Map(view.members.map((member) => [member.name, member]));
  const found = new Map<MemberInfo, string[]>();
  for (const path of paths) {
    const repository = { storageName, relativePath: path };
    const placement = placementOf(path);
    if (!ownersOf(view.ring, repository, placement).some(({ name }) => name === view.self)) continue;
    for (const name of gainedOwners(view.ring, next, repository, placement)) {
      const member = members.get(name);
      if (member?.status !== "ready") continue;
      const owned = found.get(member);
      if (owned) owned.push(path);
      else found.set(member, [path]);
    }
  }
  return found;
}

/** Waits until the next owners have this node's repositories, or `signal` aborts. Never rejects. */
export async function handOver(view: MemberView, deps: HandOverDeps, signal: AbortSignal): Promise<void> {
  const { warmOn, clock, logger } = deps;
  const startedMs = clock.monotonic();
  const leaving = new Set([view.self]);
  const warm = new Set<string>();
  /** Returns the repositories for which another node must be found. */
  const transfer = async (member: MemberInfo, paths: readonly string[]): Promise<readonly string[]> => {
    try {
      for await (const { relativePath, problem } of warmOn(member, paths, signal)) if (problem === "") warm.add(relativePath);
    } catch (error) {
      if (signal.aborted) return [];
      logger.warn("the next owner does not fetch this node's repositories", { member: member.name, error });
      // A node of an older version does not implement the RPC, but will still own them.
      if (!CodedError.is(error, "node_unavailable")) return [];
      leaving.add(member.name);
      return paths;
    }
    return [];
  };
  for (let { paths } = deps; paths.length > 0; ) {
    const next = successors(view, leaving, { ...deps, paths });
    paths = (await Promise.all([...next].map(([member, given]) => transfer(member, given)))).flat();
  }
  if (warm.size > 0) logger.info("handed over", { repositories: warm.size, ms: Math.round(clock.monotonic() - startedMs) });
}
