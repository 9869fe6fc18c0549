import { setFlagsFromString } from "node:v8";

/** Tunes V8 for a node. It affects the whole process, so only the command's own processes call it. */
export function setV8Flags(): void {
  // V8 counts new buffers towards the heap's limit, which it sets as little as 10% above the live size if the program allocates few
  // objects. A transfer then causes a major collection every 25 MB or so, before a minor one could free its buffers.
  setFlagsFromString("--heap-growing-percent=100");
  // The SQL parser sees each of the catalog's statements once, and optimizing its WebAssembly would take a quarter of a node's start.
  // Unlike the flags that disable the optimizer, this one also applies to a module that is already loading.
  setFlagsFromString("--wasm-tier-up-filter=0");
}
