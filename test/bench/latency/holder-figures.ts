import { nodeClient } from "../../support/client/node-client.ts";
import { ScratchCluster } from "../../support/cluster/scratch-cluster.ts";
import { PushedRepository } from "../../support/grpc/pushed-repository.ts";
import { type Figure, figureAlone, median, timed } from "../figures.ts";
import { startSlowStore } from "../slow-store.ts";

/** How much longer than usual a push takes after a node that holds a read lease on its repository has ended. */
export async function* holderFigures({ trials }: { readonly trials: number }): AsyncGenerator<Figure> {
  await using store = await startSlowStore();
  await using cluster = new ScratchCluster({ GITALY_OBJECT_STORAGE_URL: store.url, GITALY_CLUSTER_REPLICAS: "3" });
  const writer = await cluster.start("writer");
  await using client = nodeClient(writer.facts.grpc);

  /** The extra wait of one push to each of `count` repositories, in turn. */
  const waitsAfter = async (signal: "SIGTERM" | "SIGKILL", count: number): Promise<number[]> => {
    const holder = await cluster.start(signal);
    await cluster.settled([writer, holder]);
    await using reader = nodeClient(holder.facts.grpc);
    const repositories = Array.from({ length: count }, (_, i) => new PushedRepository(`${signal}-${i}.git`));
    const usual: number[] = [];
    for (const repository of repositories) {
      await repository.create(client);
      await repository.untilLeased(reader);
      for (let trial = 0; trial < trials; trial++) usual.push(await timed(() => repository.push(client)));
      await repository.untilLeased(reader);
    }
    await holder.stop(signal);
    const waits: number[] = [];
    for (const repository of repositories) waits.push((await timed(() => repository.push(client))) - median(usual));
    return waits;
  };

  const [drained = 0] = await waitsAfter("SIGTERM", 1);
  yield figureAlone("extra wait of a push after its holder's drain", "ms", drained, "none");
  const [first = 0, later = 0] = await waitsAfter("SIGKILL", 2);
  yield figureAlone("extra wait of the first push after its holder's kill -9", "ms", first, "about one term, 3 s");
  yield figureAlone("extra wait of the next push, to another repository", "ms", later, "none");
}
