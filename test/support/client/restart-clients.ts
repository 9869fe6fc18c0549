import { setTimeout as delay } from "node:timers/promises";
import { GitalyClient } from "../../../src/client/index.ts";
import { encodePkt } from "../../../src/git/protocol/pkt-line.ts";
import { BranchHistory, type NewCommit } from "../../bench/load-commits.ts";
import { simRandom } from "../base/sim-random.ts";
import { testSeed } from "../project/soak.ts";

const random = simRandom(testSeed());

export interface RestartClientOptions {
  readonly number: number;
  /** gRPC addresses of nodes. */
  readonly addresses: readonly string[];
  readonly relativePath: string;
  /** The longest time between two rounds. */
  readonly maxPauseMs: number;
}

/** What went wrong, with the time in milliseconds since the process began. */
interface Trouble {
  readonly atMs: number;
  readonly client: number;
  readonly what: string;
  readonly error: unknown;
}

export interface RestartLog {
  readonly troubles: Trouble[];
  /** How often what succeeded. */
  readonly counts: { push: number; clone: number; read: number };
}

const flush = Buffer.from("0000");
const delimiter = Buffer.from("0001");

/** A program that pushes to a branch of its own, clones it, and reads whether the cluster has the last push, until `isOver`. Notes each failed call. */
export async function runRestartClient(options: RestartClientOptions, log: RestartLog, isOver: () => boolean): Promise<void> {
  const { number, addresses, relativePath, maxPauseMs } = options;
  await using client = new GitalyClient({ addresses });
  const repository = { storageName: "default", relativePath };
  const ref = `refs/heads/client-${number}`;
  const history = new BranchHistory();
  const attempt = async (what: keyof RestartLog["counts"], work: () => Promise<void>) => {
    try {
      await work();
      log.counts[what]++;
    } catch (error) {
      log.troubles.push({ atMs: performance.now(), client: number, what, error });
    }
  };
  while (!isOver()) {
    const { before, oid, pack } = history.next();
    await attempt("push", () => pushCommit(client, relativePath, ref, { before, oid, pack }));
    await attempt("clone", async () => {
      const request = Buffer.concat([
        ...[encodePkt("command=fetch\n"), delimiter],
        ...[`want ${oid}\n`, "done\n"].map((line) => encodePkt(line)),
        flush,
      ]);
      const answer = await answerOf(client.smartHttp.postUploadPack(messages({ repository, gitProtocol: "version=2" }, request)));
      if (!answer.subarray(0, 20).includes("packfile") || !answer.subarray(-4).equals(flush)) throw new Error("the clone is not complete");
    });
    await attempt("read", async () => {
      const { commit } = await client.commit.findCommit({ repository, revision: Buffer.from(ref) });
      if (commit?.id !== oid) throw new Error(`a push is lost: ${ref} is ${commit?.id} and not ${oid}`);
    });
    await delay(random.float() * maxPauseMs);
  }
}

/** Sets a ref to a new commit. Throws unless the cluster acknowledges it. */
export async function pushCommit(client: GitalyClient, relativePath: string, ref: string, { before, oid, pack }: NewCommit): Promise<void> {
  const command = Buffer.concat([encodePkt(`${before} ${oid} ${ref}\0report-status`), flush, pack]);
  const first = { repository: { storageName: "default", relativePath }, glId: "user-1" };
  const report = await answerOf(client.smartHttp.postReceivePack(messages(first, command)));
  if (!report.includes(`ok ${ref}\n`)) throw new Error(`the push was refused: ${report.toString().slice(0, 300)}`);
}

async function* messages(first: object, data: Buffer): AsyncGenerator<object> {
  yield first;
  yield { data };
}

async function answerOf(answer: AsyncIterable<{ readonly data?: Buffer | Uint8Array | string }>): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const { data } of answer) chunks.push(data as Buffer);
  return Buffer.concat(chunks);
}
