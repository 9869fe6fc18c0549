import { processorMs, treeProcessorMs } from "../support/base/processor-time.ts";
import { RelayScene, watchMemory } from "../support/http/relay-scene.ts";
import { type Figure, median } from "./figures.ts";

/**
 * Measures what a node pays for a large push and a large clone that it passes on to the owner of the repository, beside what the owner pays with
 * its children. The first round does not count.
 */
export async function benchRelay({ mb, rounds }: { mb: number; rounds: number }): Promise<Figure[]> {
  await using scene = await RelayScene.open();
  const [entry, owner] = [scene.entry.facts.pid, scene.owner.facts.pid];
  const measured = async (work: () => Promise<unknown>) => {
    const before = [processorMs(entry), treeProcessorMs(owner)] as const;
    const grown = [watchMemory(entry), watchMemory(owner)] as const;
    await work();
    return { ours: processorMs(entry) - before[0], peer: treeProcessorMs(owner) - before[1], oursMb: grown[0](), peerMb: grown[1]() };
  };
  const pushes: Awaited<ReturnType<typeof measured>>[] = [];
  const clones: typeof pushes = [];
  const grpcClones: typeof pushes = [];
  for (let round = 0; round <= rounds; round++) {
    const push = await measured(() => scene.push(mb));
    const clone = await measured(() => scene.clone(`clone-${round}`));
    const grpcClone = await measured(() => scene.cloneOverGrpc());
    if (round === 0) continue;
    pushes.push(push);
    clones.push(clone);
    grpcClones.push(grpcClone);
  }
  const figures = (name: string, results: typeof pushes): Figure[] => {
    const middle = (of: (result: (typeof pushes)[0]) => number) => median(results.map(of));
    const [ours, peer] = [middle((result) => result.ours), middle((result) => result.peer)];
    const memory = { ours: middle(({ oursMb }) => oursMb), peer: middle(({ peerMb }) => peerMb) };
    return [
      { name: `${name} of ${mb} MB, CPU time`, unit: "ms", ours, peer, peerName: "the owner", ratio: ours / peer, aim: "none" },
      { name: "the same, memory at its peak", unit: "MB", ...memory, peerName: "the owner", ratio: undefined, aim: "< 30" },
    ];
  };
  return [...figures("push", pushes), ...figures("clone", clones), ...figures("clone over gRPC", grpcClones)];
}
