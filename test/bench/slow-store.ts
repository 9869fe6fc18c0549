import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import type { RequestCounts } from "../support/storage/s3-front-latency.ts";

/** An S3 bucket with a cloud's latency, in a process of its own. */
export interface SlowStore extends AsyncDisposable {
  readonly url: string;
  /** The bytes of objects that it has sent. */
  sentBytes(): Promise<number>;
  /** Counts the requests that begin and end while `work` runs. */
  count(work: () => Promise<unknown>): Promise<RequestCounts>;
}

export async function startSlowStore(): Promise<SlowStore> {
  const main = fileURLToPath(new URL("slow-store.main.ts", import.meta.url));
  const child = spawn(process.execPath, ["--import", import.meta.resolve("tsx"), main], { stdio: ["pipe", "pipe", "inherit"] });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const nextLine = async (): Promise<string> => {
    const { done, value } = await lines.next();
    if (done) throw new Error("the store has ended");
    return value;
  };
  const query = async <T>(what: "bytes" | "requests"): Promise<T> => {
    child.stdin.write(`${what}\n`);
    return JSON.parse(await nextLine()) as T;
  };
  return {
    url: await nextLine(),
    sentBytes: () => query("bytes"),
    async count(work) {
      await query("requests");
      await work();
      return await query("requests");
    },
    [Symbol.asyncDispose]: async () => void child.stdin.end(),
  };
}
