import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { packageRoot, systemClock } from "../../src/base/index.ts";
import { noMetrics } from "../../src/observability/index.ts";
import { createGrpcAccess, grpcToken } from "../../src/policy/auth/index.ts";
import { startRpcNodes } from "../support/grpc/rpc-nodes.ts";
import { toyServices } from "../support/grpc/toy-services.ts";

// Our tokens against the package with which Gitaly and its clients make and check them.
const program = join(packageRoot, "node_modules", ".cache", "gitaly-gossip", "gitaly-token");
const hasGo = spawnSync("go", ["version"]).status === 0;
if (!hasGo) process.stdout.write("gitaly-token: skipped: Go is not installed\n");

async function run(command: string, args: readonly string[], cwd = packageRoot): Promise<string> {
  const env = { ...process.env, GO111MODULE: "on", GOWORK: "off", GOTOOLCHAIN: "local" };
  const child = spawn(command, args, { cwd, env, stdio: ["ignore", "pipe", "pipe"] });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (chunk) => {
      output += chunk;
    });
  }
  const [code] = (await once(child, "close")) as [number | null];
  if (code !== 0) throw new Error(`${command} ended with ${code}: ${output}`);
  return output.trim();
}

test.runIf(hasGo)("Gitaly's package accepts our tokens, and we accept its own", async () => {
  mkdirSync(dirname(program), { recursive: true });
  await run("go", ["build", "-buildvcs=false", "-o", program, "."], join(import.meta.dirname, "gitaly-token"));

  const secret = "a secret, with ümlauts";
  const check = (token: string) => run(program, ["check", secret, token]);
  expect(await check(grpcToken(secret, systemClock.now()))).toBe("OK:");
  expect(await check(grpcToken("another", systemClock.now()))).toMatch(/^PermissionDenied: permission denied/);
  expect(await check(grpcToken(secret, systemClock.now() - 32_000))).toMatch(/^PermissionDenied: permission denied/);

  const access = createGrpcAccess({ token: secret, transitioning: false }, { clock: systemClock, metrics: noMetrics });
  await using cluster = await startRpcNodes(1, toyServices, { access });
  const call = (given: string) => run(program, ["call", cluster.nodes[0]?.address ?? "", given]);
  expect(await call(secret)).toBe("OK:");
  expect(await call("another")).toBe("PermissionDenied: permission denied: wrong hmac signature");
});
