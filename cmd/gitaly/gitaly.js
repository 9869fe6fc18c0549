#!/usr/bin/env node
// Node 12 must be able to parse this file, or it would report a syntax error instead of its version.
import { existsSync } from "node:fs";
import "./require-node.js";
import { isPrecompiled, runPrecompiled } from "./precompiled.js";

// Each wait for a disk takes a thread of the pool. Node 20 has started its pool by now and keeps four threads.
if (process.env.UV_THREADPOOL_SIZE === undefined) process.env.UV_THREADPOOL_SIZE = "16";

const main = new URL("../../dist/command/main.js", import.meta.url);
if (existsSync(main)) {
  // The command sets its own status. If it never finishes, this is Node's status for an unsettled top-level await.
  process.exitCode = 13;
  // The other commands need so little of the code that they are faster without its bytecode.
  if (process.argv[2] === "serve" && isPrecompiled()) runPrecompiled();
  else {
    import(main.href).catch((error) => {
      console.error(error);
      process.exit(1);
    });
  }
} else {
  console.error('gitaly is not built yet; run "npm ci && npm run build" in its checkout');
  process.exit(1);
}
