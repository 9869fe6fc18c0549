import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import type { TestProject } from "vitest/node";
import { neverAborted } from "../../../src/base/index.ts";
import { ServerFixture } from "../server/server-fixture.ts";

/** Where tests reach one node of each kind. */
export interface GitalyNodes {
  readonly cluster: { readonly grpc: string; readonly http: string };
  readonly standalone: { readonly grpc: string; readonly http: string };
}

declare module "vitest" {
  export interface ProvidedContext {
    gitalyNodes: GitalyNodes;
    /** The directory in which both nodes keep server-side backups. */
    gitalyBackups: string;
  }
}

/** Starts the nodes that all tests of Gitaly's API share, before the first of them. Returns what stops them. */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const fixture = await ServerFixture.open();
  const storage = join(fixture.root, "storage");
  await mkdir(storage);
  const toml = `[[storage]]\nname = "default"\npath = ${JSON.stringify(storage)}\n`;
  const backups = join(fixture.root, "backups");
  const env = { GITALY_BACKUP_GO_CLOUD_URL: `file://${backups}` };
  const cluster = await fixture.start("cluster", {}, { env });
  const standalone = await fixture.start("standalone", {}, { toml, env });
  await Promise.all([cluster, standalone].map(({ server }) => server.whenReady(neverAborted)));
  const of = ({ server: { info } }: typeof cluster) => ({ grpc: info.grpc, http: info.http });
  project.provide("gitalyNodes", { cluster: of(cluster), standalone: of(standalone) });
  project.provide("gitalyBackups", backups);
  return () => fixture[Symbol.asyncDispose]();
}
