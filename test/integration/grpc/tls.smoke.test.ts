import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:tls";
import { Client, credentials } from "@grpc/grpc-js";
import { beforeEach, expect, test } from "vitest";
import { systemClock, systemRandom } from "../../../src/base/index.ts";
import { type ClientTls, GitalyClient } from "../../../src/client/index.ts";
import { type ListenerAddress, NodeTls, type TlsOptions } from "../../../src/network/index.ts";
import { type Logger, noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { readAll } from "../../support/base/read-all.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { type RpcNodes, startRpcNodes } from "../../support/grpc/rpc-nodes.ts";
import { toyServices } from "../../support/grpc/toy-services.ts";
import { createCertificate } from "../../support/network/certificates.ts";
import { TlsFiles } from "../../support/network/tls-files.ts";

const repository = { storageName: "default", relativePath: "group/project.git" };

let files: TlsFiles;
let trust: ClientTls;
const log: string[] = [];
const logger: Logger = { ...silentLogger, error: (_, fields) => void log.push(JSON.stringify(fields)) };
beforeEach(async () => {
  const dir = await tempDir();
  files = await TlsFiles.create(dir.path);
  trust = { ca: files.authority.certificate };
  log.length = 0;
  return () => dir[Symbol.asyncDispose]();
});

/** A node that listens over TLS, with the files as they are now. */
async function startNode(
  options: Partial<TlsOptions> = {},
): Promise<ListenerAddress & { readonly nodes: RpcNodes; reload(): Promise<void> } & AsyncDisposable> {
  const tls = await NodeTls.open(
    { ...files.options, ...options },
    { clock: systemClock, random: systemRandom, logger, metrics: noMetrics },
  );
  const nodes = await startRpcNodes(1, toyServices);
  const address = await (nodes.nodes[0] as (typeof nodes.nodes)[0]).server.listenForTls({ host: "127.0.0.1", port: 0 }, tls);
  return {
    ...address,
    nodes,
    reload: async () => await tls.task?.runOnce(),
    [Symbol.asyncDispose]: async () => {
      await nodes[Symbol.asyncDispose]();
    },
  };
}

async function ask({ port }: ListenerAddress, tls: ClientTls, host = "127.0.0.1"): Promise<string> {
  await using client = new GitalyClient({ addresses: `grpcs://${host}:${port}`, tls });
  return (await client.ref.findDefaultBranchName({ repository })).name.toString();
}

test("clients reach a node over TLS by its address and by its name", async () => {
  await using node = await startNode();
  expect([await ask(node, trust), await ask(node, trust, "localhost")]).toEqual(["n1", "n1"]);
  expect(await ask(node, { ...trust, servername: "localhost" })).toBe("n1");
  // Another client's own TLS.
  const stock = new Client(`localhost:${node.port}`, credentials.createSsl(Buffer.from(trust.ca ?? "")));
  const asIs = (bytes: Buffer) => bytes;
  const answered = new Promise((resolve, reject) =>
    stock.makeUnaryRequest("/grpc.health.v1.Health/Check", asIs, asIs, Buffer.alloc(0), (error, answer) =>
      error ? reject(error) : resolve(answer),
    ),
  );
  expect(await answered).toEqual(Buffer.of(8, 1));
  stock.close();
});

test("a stop accepts no new clients, and lets running calls over TLS finish", async () => {
  await using node = await startNode();
  await using client = new GitalyClient({ addresses: `grpcs://127.0.0.1:${node.port}`, tls: trust });
  const started = deferred();
  const rest = deferred();
  async function* pushed() {
    yield { repository, glId: "user-1" };
    await rest.promise;
    yield { data: Buffer.alloc(5) };
  }
  const answers = readAll(client.smartHttp.postReceivePack(pushed(), { onHeader: () => started.resolve() }));
  await started.promise;
  const closing = node.nodes.nodes[0]?.server.close();
  expect((await failureOf(ask(node, trust))).code).toBe("node_unavailable");
  rest.resolve();
  expect((await answers).map(({ data }) => data.toString())).toEqual(["n1 5"]);
  await closing;
});

const day = 24 * 3_600_000;
const ago = (days: number) => new Date(systemClock.now() - days * day);

test.each<[string, Parameters<TlsFiles["issue"]>[0] | undefined, RegExp]>([
  ["from an authority that the client does not trust", undefined, /self.signed certificate|unable to verify/],
  ["for another name", { hosts: ["git.example.com", "10.0.0.1"] }, /does not match certificate's altnames/],
  ["that has ended", { from: ago(9), to: ago(1) }, /certificate has expired/],
])("a client refuses a certificate %s, and says why", async (_what, wanted, reason) => {
  await files.replace(wanted ? files.issue(wanted) : createCertificate({ subject: "foreign" }));
  await using node = await startNode();
  expect(await failureOf(ask(node, trust))).toMatchObject({ code: "node_unavailable", fields: { tls: expect.stringMatching(reason) } });
  expect(node.nodes.nodes[0]?.handled).toEqual([]);
});

test("with authorities for clients, the node takes only clients that show a certificate from them", async () => {
  const clients = createCertificate({ subject: "the clients' authority" });
  await using node = await startNode({ clientCaPath: await files.write("clients.crt", clients.certificate) });
  const own = (issuer: typeof clients) => {
    const { certificate, key } = createCertificate({ subject: "ada", issuer });
    return { ...trust, cert: certificate, key };
  };
  expect(await ask(node, own(clients))).toBe("n1");
  expect((await failureOf(ask(node, trust))).code).toBe("node_unavailable");
  expect((await failureOf(ask(node, own(files.authority)))).code).toBe("node_unavailable");
  expect(node.nodes.nodes[0]?.handled).toHaveLength(1);
});

/** The names in the certificate that the node shows a new client. */
async function shown({ port }: ListenerAddress): Promise<string | undefined> {
  const socket = connect({ port, host: "127.0.0.1", ca: trust.ca ?? "", ALPNProtocols: ["h2"] });
  await once(socket, "secureConnect");
  const certificate = new X509Certificate(socket.getPeerCertificate(true).raw);
  socket.destroy();
  return certificate.subjectAltName;
}

test("a new certificate counts without a failed call, and a damaged one leaves the old one in place", async () => {
  await using node = await startNode();
  await using kept = new GitalyClient({ addresses: `grpcs://127.0.0.1:${node.port}`, tls: trust });
  let isOver = false;
  let calls = 0;
  const caller = async (call: () => Promise<unknown>) => {
    for (; !isOver; calls++) await call();
  };
  const callers = [
    ...Array.from({ length: 4 }, () => caller(() => kept.ref.findDefaultBranchName({ repository }))),
    ...Array.from({ length: 4 }, () => caller(() => ask(node, trust))),
  ];
  const load = Promise.all(callers);
  for (const name of ["a.example", "b.example", "c.example"]) {
    await files.replace(files.issue({ hosts: [name, "127.0.0.1"] }));
    await node.reload();
    expect(await shown(node)).toContain(name);
  }
  const before = calls;
  await files.write("node.crt", files.issue({ hosts: ["127.0.0.1"] }).certificate);
  await expect(node.reload()).rejects.toMatchObject({ code: "bad_config" });
  expect(log.join()).toContain("key values mismatch");
  await files.write("node.crt", "-----BEGIN CERTIFICATE-----\nMIIB");
  await expect(node.reload()).rejects.toMatchObject({ code: "bad_config" });
  expect(log.length).toBeGreaterThan(1);
  expect(await shown(node)).toContain("c.example");
  await expect.poll(() => calls).toBeGreaterThan(before);
  isOver = true;
  await load;
});
