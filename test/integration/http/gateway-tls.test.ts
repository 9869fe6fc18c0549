import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { Agent, get } from "node:https";
import { connect } from "node:net";
import { expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { NodeTls } from "../../../src/network/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { startGateway } from "../../support/http/start-gateway.ts";
import { TlsFiles } from "../../support/network/tls-files.ts";
import { EchoSmartHttp } from "../../support/repository/echo-smart-http.ts";

test("the same is served over TLS, and neither idle nor silent clients there delay a stop", async () => {
  await using dir = await tempDir();
  const files = await TlsFiles.create(dir.path);
  const tls = await NodeTls.open(files.options, { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics });
  await using gateway = await startGateway(new EchoSmartHttp());
  const { port } = await gateway.listenForTls({ host: "127.0.0.1", port: 0 }, tls);
  const agent = new Agent({ keepAlive: true, ca: files.authority.certificate });
  const ask = async (path: string) => {
    const [answer] = (await once(get({ host: "127.0.0.1", port, path, agent }), "response")) as [IncomingMessage];
    answer.resume();
    await once(answer, "end");
    return answer;
  };
  for (const path of ["/-/health", "/g/a/info/refs?service=git-upload-pack"]) {
    expect(await ask(path)).toMatchObject({ statusCode: 200, headers: { "gitaly-node": "a" } });
  }
  // This client never begins its handshake.
  const silent = connect(port, "127.0.0.1");
  await once(silent, "connect");
  const ended = once(silent, "close");
  await gateway.close(neverAborted);
  await ended;
  await expect(ask("/-/health")).rejects.toMatchObject({ code: "ECONNREFUSED" });
  agent.destroy();
});
