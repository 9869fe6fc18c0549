import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { reservePort } from "../../support/network/reserved-port.ts";
import { TlsFiles } from "../../support/network/tls-files.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";

test("in the production guide's order, a running cluster gets TLS and stays whole after every restart", async () => {
  await using fixture = await ServerFixture.open();
  await using work = await TempRepo.create();
  const files = await TlsFiles.create(fixture.root);
  const objectStore = new MemoryObjectStore();
  const address = async () => `127.0.0.1:${await reservePort()}`;
  const place = async (name: string) => ({ name, plain: await address(), secure: await address() });
  const places = [await place("n1"), await place("n2")];
  const nodes = new Map<string, ServerNode>();
  const caPath = files.options.caPath ?? "";

  const start = async ({ name, plain, secure }: (typeof places)[number], step: number) => {
    const env = {
      GITALY_ROUTING_HTTP: "relay",
      GITALY_AUTH_TOKEN: "secret",
      ...(step >= 1 && { GITALY_TLS_CA_PATH: caPath }),
      ...(step >= 2 && { ...files.settings, GITALY_TLS_LISTEN_ADDR: secure }),
    };
    const joinAddrs = places.map((other) => (step < 3 ? `http://${other.plain}` : `https://${other.secure}`));
    const flags = { "node-name": name, "join-addr": joinAddrs, ...(step < 3 && { "listen-addr": plain }) };
    await nodes.get(name)?.server.drain();
    const node = await fixture.start(name, flags, { env, objectStore });
    await node.server.whenReady(neverAborted);
    nodes.set(name, node);
  };
  const clientOf = ({ server }: ServerNode) =>
    new GitalyClient({ addresses: `grpc://${server.info.grpc}`, token: "secret", tls: () => ({ ca: files.authority.certificate }) });

  await Promise.all(places.map((each) => start(each, 0)));
  for (const step of [1, 2, 3]) {
    for (const restarted of places) {
      await start(restarted, step);
      const relativePath = `${step}-${restarted.name}.git`;
      for (const { name } of places) {
        const node = nodes.get(name) as ServerNode;
        await using client = clientOf(node);
        const whole = { siteCount: 2, checks: expect.arrayContaining([expect.objectContaining({ name: "membership", ok: true })]) };
        await expect.poll(() => client.cluster.status({})).toMatchObject(whole);
        if (name === "n1") await client.repository.createRepository({ repository: { storageName: "default", relativePath } });
        await work.commit("file", `${relativePath} through ${name}`);
        await work.git("push", `http://admin:secret@${node.server.info.http}/${relativePath}`, "main");
      }
    }
  }
});
