import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { neverAborted } from "../../../src/base/index.ts";
import { grpcToken } from "../../../src/policy/auth/index.ts";
import { ServerFixture } from "../server/server-fixture.ts";
import { GitalyCaller } from "./gitaly-scene.ts";

/** A standalone node with the storage `other` and a token of its own. */
export async function startOtherStorage() {
  const token = "the other storage's token";
  const fixture = await ServerFixture.open();
  const path = join(fixture.root, "storage");
  await mkdir(path);
  const toml = `[auth]\ntoken = "${token}"\n[[storage]]\nname = "other"\npath = "${path}"\n`;
  const { server } = await fixture.start("other", {}, { toml });
  await server.whenReady(neverAborted);
  const address = `tcp://${server.info.grpc}`;
  return {
    caller: new GitalyCaller(server.info, () => ({ authorization: grpcToken(token, Date.now()) })),
    /** The metadata with which GitLab names this server. */
    metadata: (given = token) => ({ "gitaly-servers": btoa(JSON.stringify({ other: { address, token: given } })) }),
    [Symbol.asyncDispose]: () => fixture[Symbol.asyncDispose](),
  };
}

export type OtherStorage = Awaited<ReturnType<typeof startOtherStorage>>;
