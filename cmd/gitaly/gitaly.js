#!/usr/bin/env node
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";

// Each wait for a disk takes a thread of the pool. Node 20 has started its pool by now and keeps four threads.
process.env.UV_THREADPOOL_SIZE ??= "16";

const main = fileURLToPath(new URL("../../dist/command/main.js", import.meta.url));
if (existsSync(main)) {
  await import(main);
} else {
  console.error('gitaly is not built yet; run "npm ci && npm run build" in its checkout');
  process.exit(1);
}
