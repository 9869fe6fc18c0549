import { setFlagsFromString } from "node:v8";

/**
 * Lets the heap double between major garbage collections. It affects the whole process, so only the command's own processes call it.
 *
 * V8 counts new buffers towards the heap's limit, which it sets as little as 10% above the live size if the program allocates few objects.
 * A transfer then causes a major collection every 25 MB or so, before a minor one could free its buffers.
 */
export function setHeapGrowth(): void {
  setFlagsFromString("--heap-growing-percent=100");
}
