import type { Readable, Writable } from "node:stream";
import { deferred } from "../../base/index.ts";
import { ChildRun } from "./child-run.ts";
import type { ChildExit, SpawnedChild, Spawner, SpawnRequest } from "./spawner.ts";

/** Starts children from this process. Each fork blocks the event loop, longer the more memory this process has. */
export class DirectSpawner implements Spawner {
  readonly #running = new Map<ChildRun, Promise<ChildExit>>();

  async spawn(request: SpawnRequest, onStderr: (chunk: Uint8Array) => void = () => {}): Promise<SpawnedChild> {
    const { promise: exited, resolve: report } = deferred<ChildExit>();
    const run = new ChildRun(request, ["pipe", "pipe", "pipe"], { onStderr, onExit: report });
    this.#running.set(run, exited);
    void exited.then(() => this.#running.delete(run));
    const stdin = run.process.stdin as Writable;
    // A child may end before it has read everything. Its exit shows that.
    stdin.on("error", () => {});
    return { stdin, stdout: run.process.stdout as Readable, exited, end: (stage) => run.end(stage) };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const run of this.#running.keys()) {
      run.end("kill");
      run.process.stdin?.destroy();
      run.process.stdout?.destroy();
    }
    await Promise.all(this.#running.values());
  }
}
