import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tempDir } from "../base/temp-dir.ts";
import { type Ceph, startCeph } from "../storage/ceph.ts";

// The runner's workers inherit these variables. Outside the runner, as in benchmarks, they are not set.
const directoryVariable = "TEST_SHARED_DIRECTORY";
const cephVariable = "TEST_SHARED_CEPH";

/** A directory that all files of this test run share, removed after the run. Undefined outside the runner. */
export function sharedDirectory(): string | undefined {
  return process.env[directoryVariable];
}

/** The S3 endpoint of this test run's Ceph, which starts on first use. Undefined outside the runner. */
export async function sharedCephEndpoint(): Promise<string | undefined> {
  const url = process.env[cephVariable];
  if (url === undefined) return undefined;
  const response = await fetch(url);
  const text = await response.text();
  if (!response.ok) throw new Error(`Ceph did not start: ${text}`);
  return text;
}

/** The runner's global setup. Its process owns the shared fixtures, because a worker may end before the run does. */
export default async function setup(): Promise<() => Promise<void>> {
  const dir = await tempDir();
  let ceph: Promise<Ceph> | undefined;
  const server = createServer((_request, response) => {
    ceph ??= startCeph();
    response.setHeader("connection", "close");
    ceph.then(
      ({ endpoint }) => response.end(endpoint),
      (error: unknown) => response.writeHead(500).end(String(error)),
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  process.env[directoryVariable] = dir.path;
  process.env[cephVariable] = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return async () => {
    server.close();
    await (await ceph?.catch(() => undefined))?.[Symbol.asyncDispose]();
    await dir[Symbol.asyncDispose]();
  };
}
