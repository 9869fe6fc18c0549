import { CodedError } from "../../base/index.ts";
import type { Catalog } from "../../catalog/index.ts";
import { StandbyNotifier, type StandbyNotifierDeps } from "../../maintenance/index.ts";
import { ownersOf } from "../../routing/index.ts";
import { artifactsOf, type Generation } from "../../storage/index.ts";
import type { MemberViews } from "../membership/member-view.ts";
import { type WarmCalls, warmOnMember } from "./warm-on-member.ts";

export interface StandbyParts {
  readonly node: Pick<StandbyNotifierDeps, "clock" | "random" | "logger" | "metrics" | "tasks"> & { readonly views: MemberViews };
  readonly catalog: Pick<Catalog, "placementOf">;
  readonly calls: WarmCalls;
}

/** Creates the notifier that keeps the other owners of a repository warm. */
export function openStandbyNotifier({ node, catalog, calls }: StandbyParts): StandbyNotifier {
  return new StandbyNotifier({
    ...node,
    standbysOf(relativePath) {
      const { ring, self } = node.views.current;
      const owners = ownersOf(ring, { storageName: calls.storageName, relativePath }, catalog.placementOf(relativePath));
      return owners.length > 1 ? owners.map(({ name }) => name).filter((name) => name !== self) : [];
    },
    warmOn(name, paths, signal) {
      const member = node.views.current.members.find((candidate) => candidate.name === name);
      if (!member) throw new CodedError("node_unavailable", "the node is not a member", { member: name });
      return warmOnMember(member, paths, calls, signal, { strictBudget: true });
    },
  });
}

/** Reports a generation that this node has written. A change of the record alone, such as most ref updates, leaves nothing to prefetch. */
export function reportWrite(notifier: StandbyNotifier, generation: Generation, previous: Generation | undefined): void {
  const known = new Set(previous && artifactsOf(previous).map(({ name }) => name));
  if (generation.state !== "live") notifier.noteRemoval(generation.path);
  else if (artifactsOf(generation).some(({ name }) => !known.has(name))) notifier.noteChange(generation.path);
}
