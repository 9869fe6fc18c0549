import { MemoryObjectStore } from "../support/memory-object-store.ts";
import { startS3Front } from "../support/s3-front.ts";

/** The front reads the whole object for each range, so a copy would take most of the benchmark's CPU time. */
class UncopiedStore extends MemoryObjectStore {
  override async get(key: string): Promise<Uint8Array | undefined> {
    return this.objects.get(key)?.bytes;
  }
}

// Serves an S3 bucket from memory, with the given latency (ms) and speed per connection (bytes per second), in a process of its own.
// Prints the URL, and for each line of its stdin the bytes of objects that it has sent. Ends when its stdin does.
const [latencyMs = 0, bytesPerSecond = 0] = process.argv.slice(2).map(Number);
await using front = await startS3Front({ store: new UncopiedStore(), throttle: { latencyMs, bytesPerSecond } });
process.stdout.write(`${front.url}\n`);
for await (const _ of process.stdin) process.stdout.write(`${front.sentBytes()}\n`);
