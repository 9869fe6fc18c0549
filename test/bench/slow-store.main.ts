import { createInterface } from "node:readline";
import { MemoryObjectStore } from "../support/storage/memory-object-store.ts";
import { startS3Front } from "../support/storage/s3-front.ts";
import { CloudLatency, cloudBytesPerSecond } from "../support/storage/s3-front-latency.ts";

/** The front reads the whole object for each range, so a copy would take most of the benchmark's CPU time. */
class UncopiedStore extends MemoryObjectStore {
  override async get(key: string): Promise<Uint8Array | undefined> {
    return this.objects.get(key)?.bytes;
  }
}

// Serves an S3 bucket from memory, with a cloud's latency. Prints the URL, then responds to each line of its stdin, "bytes" or "requests",
// with a line of JSON. Ends when its stdin does.
const latency = new CloudLatency();
await using front = await startS3Front({ store: new UncopiedStore(), hold: latency.hold, bytesPerSecond: cloudBytesPerSecond });
process.stdout.write(`${front.url}\n`);
for await (const line of createInterface({ input: process.stdin })) {
  process.stdout.write(`${JSON.stringify(line === "bytes" ? front.sentBytes() : latency.takeCounts())}\n`);
}
