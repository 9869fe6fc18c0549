import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once, setMaxListeners } from "node:events";
import { mkdtempSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { Client, credentials } from "@grpc/grpc-js";
import { encodePkt } from "../../src/git/protocol/pkt-line.ts";
import { messageCodec } from "../../src/proto/index.ts";
import { git } from "../support/git/stock-git.ts";
import { watchMemory } from "../support/http/relay-scene.ts";
import { gitaly, removeDataDirs, startGitaly, withoutKeptAnswers } from "../support/server/gitaly-process.ts";
import { type Figure, pairwise, timed } from "./figures.ts";

export interface LargeCloneOptions {
  /** The size of the repository. */
  readonly mb: number;
  /** How often a single clone is measured. */
  readonly rounds: number;
  /** So many clients clone at the same moment. */
  readonly clients: number;
  /** Clients that have not finished by then leave: the memory is at its peak long before. */
  readonly untilMs: number;
}

const path = "bench/app.git";
const fileBytes = 1_000_000;

/** Takes the answer to the request of a clone, and throws it away. Leaves when the signal aborts. */
type TakeClone = (signal?: AbortSignal) => Promise<void>;

/**
 * What a node adds to the time of a large clone, beside git's own upload-pack at the other end of a pipe, and how much memory it takes while many
 * clients clone. The clients are requests without git's processes, which would take most of the time.
 */
export async function* benchLargeClones({ mb, rounds, clients, untilMs }: LargeCloneOptions): AsyncGenerator<Figure> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  try {
    const source = join(root, "source");
    await makeLargeRepository(source, mb);
    const body = Buffer.concat([
      ...[encodePkt("command=fetch"), Buffer.from("0001"), encodePkt("ofs-delta"), encodePkt("no-progress")],
      ...[encodePkt(`want ${(await git("-C", source, "rev-parse", "main")).trim()}\n`), encodePkt("done\n"), Buffer.from("0000")],
    ]);
    const peer = () => cloneFromPipe(source, body, mb);
    for (const keepsAnswers of [false, true]) {
      await using node = startGitaly(join(root, `node-${keepsAnswers}`), [], {
        GITALY_STORAGE_COMPACTIONS: "0",
        ...(keepsAnswers ? {} : withoutKeptAnswers),
      });
      const { http, grpc, pid } = await node.ready();
      await gitaly(["repo", "create", path, "--addr", `http://${grpc}`]);
      await git("-C", source, "push", "--quiet", `http://${http}/${path}`, "main");
      const client = new Client(grpc, credentials.createInsecure());
      const ways: Record<string, TakeClone> = {
        HTTP: (signal) => cloneOverHttp(http, body, mb, signal),
        gRPC: (signal) => cloneOverGrpc(client, body, mb, signal),
      };
      for (const [name, clone] of Object.entries(ways)) {
        if (!keepsAnswers) {
          const times = await pairwise(
            rounds,
            () => timed(() => clone()),
            () => timed(peer),
          );
          yield { name: `clone of ${mb} MB over ${name}`, unit: "ms", ...times, peerName: "upload-pack", aim: "<= 1.15" };
        }
        await clone();
        const grownMb = watchMemory(pid);
        const signal = AbortSignal.timeout(untilMs);
        setMaxListeners(clients, signal);
        await Promise.all(Array.from({ length: clients }, () => clone(signal)));
        const what = keepsAnswers ? "the same answer" : "an answer each";
        const more = { peer: 0, peerName: "at rest", ratio: undefined, aim: "< 150" };
        yield { name: `${clients} at once, ${what}: memory`, unit: "MB", ours: grownMb(), ...more };
      }
      client.close();
    }
  } finally {
    await removeDataDirs(root);
  }
}

/** Makes a repository of one pack with files that do not compress. */
/** Creates a repository with one commit of `mb` files of 1 MB of random bytes. */
export async function makeLargeRepository(dir: string, mb: number): Promise<void> {
  await git("init", "--quiet", "--initial-branch=main", dir);
  for (let i = 0; i < mb; i++) writeFileSync(join(dir, `file-${i}`), randomBytes(fileBytes));
  await git("-C", dir, "add", ".");
  await git("-C", dir, "commit", "--quiet", "--message", `${mb} MB`);
  await git("-C", dir, "repack", "-adq");
}

/** Errors: if the answer is too short to be the whole repository. */
async function throwAway(answer: Readable, mb: number, signal?: AbortSignal): Promise<void> {
  let sizeBytes = 0;
  answer.on("data", (chunk: Buffer) => {
    sizeBytes += chunk.length;
  });
  answer.on("error", () => {});
  await new Promise((resolve) => answer.once("end", resolve).once("close", resolve));
  if (signal?.aborted) return;
  if (sizeBytes < mb * fileBytes) throw new Error(`the clone has only ${sizeBytes} bytes`);
}

async function cloneFromPipe(dir: string, body: Buffer, mb: number): Promise<void> {
  const env = { ...process.env, GIT_PROTOCOL: "version=2" };
  const child = spawn("git", ["upload-pack", "--stateless-rpc", dir], { env, stdio: ["pipe", "pipe", "inherit"] });
  child.stdin.end(body);
  await throwAway(child.stdout, mb);
}

async function cloneOverHttp(address: string, body: Buffer, mb: number, signal?: AbortSignal): Promise<void> {
  const headers = { "Git-Protocol": "version=2", "Content-Type": "application/x-git-upload-pack-request" };
  const sent = request(`http://${address}/${path}/git-upload-pack`, { method: "POST", headers });
  sent.end(body);
  const [answer] = (await once(sent, "response")) as [Readable];
  signal?.addEventListener("abort", () => answer.destroy());
  await throwAway(answer, mb, signal);
}

async function cloneOverGrpc(client: Client, body: Buffer, mb: number, signal?: AbortSignal): Promise<void> {
  const asIs = (bytes: Buffer) => bytes;
  const { encode } = messageCodec("gitaly.PostUploadPackRequest");
  const call = client.makeBidiStreamRequest("/gitaly.SmartHTTPService/PostUploadPack", asIs, asIs);
  call.write(encode({ repository: { storageName: "default", relativePath: path }, gitProtocol: "version=2" }));
  call.write(encode({ data: body }));
  call.end();
  signal?.addEventListener("abort", () => call.cancel());
  await throwAway(call, mb, signal);
}
