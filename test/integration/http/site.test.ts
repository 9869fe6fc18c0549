import { expect, test } from "vitest";
import { ask } from "../../support/http/http-ask.ts";
import { startGateway } from "../../support/http/start-gateway.ts";
import { EchoSmartHttp } from "../../support/repository/echo-smart-http.ts";

const push = { "Content-Type": "application/x-git-receive-pack-request" };

test("a page whose name leads to this node can neither read nor push, and gets a sentence", async () => {
  const smartHttp = new EchoSmartHttp();
  await using gateway = await startGateway(smartHttp);
  const answers = await Promise.all([
    ask(gateway.port, "/a/info/refs?service=git-upload-pack", { headers: { Host: "evil.example" } }),
    ask(gateway.port, "/a/git-receive-pack", { headers: { ...push, Host: `evil.example:${gateway.port}` }, body: "0000" }),
    ask(gateway.port, "/a/git-receive-pack", { headers: { ...push, Origin: "http://evil.example" }, body: "0000" }),
    ask(gateway.port, "/metrics", { headers: { Host: "evil.example" } }),
    ask(gateway.port, "/none", { headers: { Host: "evil.example" } }),
  ]);
  for (const { status, headers } of answers) expect([status, headers["content-type"]]).toEqual([403, "text/plain"]);
  expect(answers[0]?.body).toMatch(/http\.names\n$/);
  expect(answers[2]?.body).toMatch(/cross-site request/);
  expect(smartHttp.calls).toEqual([]);
});

test("git-lfs gets the same sentence in its own format", async () => {
  await using gateway = await startGateway(new EchoSmartHttp());
  const answer = await ask(gateway.port, "/a/info/lfs/locks", { headers: { Host: "evil.example" } });
  expect(answer).toMatchObject({ status: 403, headers: { "content-type": expect.stringMatching(/^application\/vnd\.git-lfs\+json;/) } });
  expect(JSON.parse(answer.body)).toEqual({ message: expect.stringContaining("http.names") });
});

test("health and readiness answer to every name, because probes and load balancers use their own", async () => {
  await using gateway = await startGateway(new EchoSmartHttp());
  for (const path of ["/-/health", "/-/ready"]) {
    expect(await ask(gateway.port, path, { headers: { Host: "pool.internal" } })).toMatchObject({ status: 200 });
  }
});
