import { randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { credentials, Metadata, type ServiceError, status } from "@grpc/grpc-js";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import type { LimitError__Output } from "../../../src/proto/gen/gitaly/LimitError.ts";
import type { Status__Output } from "../../../src/proto/gen/google/rpc/Status.ts";
import type { ProtoGrpcType } from "../../../src/proto/gen/smarthttp.ts";
import { messageCodec } from "../../../src/proto/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { until } from "../../support/base/until.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { grpcObject } from "../../support/grpc/grpc-object.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

const limits = `
[[concurrency]]
rpc = "/gitaly.SmartHTTPService/PostUploadPack"
max_per_repo = 1
max_queue_size = 1
max_queue_wait = "300ms"

[[concurrency]]
rpc = "/gitaly.SmartHTTPService/PostReceivePack"
max_per_repo = 1
max_queue_wait = "300ms"

[[rate_limiting]]
rpc = "/gitaly.SmartHTTPService/InfoRefsReceivePack"
interval = "1h"
burst = 6

[[rate_limiting]]
rpc = "/gitaly.RefService/FindDefaultBranchName"
interval = "1h"
burst = 2

[pack_objects_limiting]
max_concurrency = 1
max_queue_wait = "300ms"

[git]
max_object_bytes = "1MB"

[[git.config]]
key = "receive.maxInputSize"
value = "2m"

[[git.config]]
key = "receive.fsck.zeroPaddedFilemode"
value = "error"
`;
const smartHttp = (grpcObject as unknown as ProtoGrpcType).gitaly.SmartHTTPService;
const repository = { storageName: "default", relativePath: "a.git" };
const statusCodec = messageCodec<object, Status__Output>("google.rpc.Status");
const limitCodec = messageCodec<object, LimitError__Output>("gitaly.LimitError");

describe.each(["a cluster", "a plain disk"])("on %s", (mode) => {
  let nodes: ServerFixture;
  let node: ServerNode;
  let client: GitalyClient;
  let service: InstanceType<typeof smartHttp>;
  let work: string;

  beforeAll(async () => {
    nodes = await ServerFixture.open();
    const isCluster = mode === "a cluster";
    const toml = isCluster ? limits : `${limits}\n[[storage]]\nname = "default"\npath = "${nodes.root}"\n`;
    const env: Record<string, string> = isCluster ? { GITALY_DATABASE_URL: "postgres://nobody@127.0.0.1:1/none" } : {};
    node = await nodes.start("n1", isCluster ? { "gossip-addr": "127.0.0.1:0" } : {}, { toml, env });
    await node.server.whenReady(neverAborted);
    client = new GitalyClient({ addresses: node.server.info.grpc });
    service = new smartHttp(node.server.info.grpc, credentials.createInsecure());
    for (const relativePath of ["a.git", "b.git"])
      await client.repository.createRepository({ repository: { ...repository, relativePath } });
    work = join(nodes.root, "work");
    await git("init", "-q", "-b", "main", work);
    await git("-C", work, "commit", "-q", "--allow-empty", "-m", "first");
    await git("-C", work, "push", "-q", url("a.git"), "main");
  });
  afterAll(async () => {
    service?.close();
    await client?.close();
    await nodes?.[Symbol.asyncDispose]();
  });

  const url = (path: string) => `http://${node.server.info.http}/${path}`;
  const inProgress = async (method: string) =>
    new RegExp(`^gitaly_concurrency_limiting_in_progress\\{system="gitaly",.*grpc_method="${method}"\\} 1$`, "m").test(
      await node.metrics(),
    );

  /** Calls over gRPC and never ends its request. */
  async function hold(method: "PostUploadPack" | "PostReceivePack"): Promise<AsyncDisposable> {
    const call = service[method]();
    call.on("error", () => {});
    call.on("data", () => {});
    call.write({ repository, glId: "user-1" });
    await until(`${method} is in progress`, () => inProgress(method));
    return {
      [Symbol.asyncDispose]: async () => {
        call.cancel();
        await until(`${method} is no longer in progress`, async () => !(await inProgress(method)));
      },
    };
  }

  test("a clone over HTTP and one over gRPC count together, and whoever waits for too long is told why", async () => {
    {
      await using _held = await hold("PostUploadPack");
      const clone = await runGit(["clone", "-q", url("a.git"), join(nodes.root, "refused")]);
      expect(clone.stderr).toMatch(
        /remote error: too many requests like this one \(maximum time in concurrency queue reached\); try again in a moment/,
      );
      await git("clone", "-q", url("b.git"), join(nodes.root, "other"));
      const failure = await new Promise<ServiceError>((resolve) => {
        const call = service.PostUploadPack();
        call.on("error", resolve);
        call.on("data", () => {});
        call.write({ repository });
      });
      expect(failure).toMatchObject({ code: status.RESOURCE_EXHAUSTED, details: "maximum time in concurrency queue reached" });
      const [detail] = statusCodec.decode(failure.metadata.get("grpc-status-details-bin")[0] as Buffer).details;
      expect((detail as { type_url: string }).type_url).toBe("type.googleapis.com/gitaly.LimitError");
      expect(limitCodec.decode((detail as { value: Buffer }).value)).toMatchObject({
        errorMessage: "maximum time in concurrency queue reached",
        retryAfter: { seconds: "1" },
      });
    }
    await git("clone", "-q", url("a.git"), join(nodes.root, "served"));
    expect(await node.metrics()).toMatch(/^gitaly_requests_dropped_total\{.*grpc_method="PostUploadPack",reason="max_time"\} 2$/m);
  });

  test("git answers one fetch of a client at a time, whichever repository it asks for, and others are served", async () => {
    await git("-C", work, "push", "-q", url("b.git"), "main");
    const tip = (await git("-C", work, "rev-parse", "main")).trim();
    const fetchFor = (address: string, relativePath: string, ending: string) => {
      const metadata = new Metadata();
      metadata.set("remote_ip", address);
      const call = service.PostUploadPack(metadata);
      const ended = new Promise<ServiceError | undefined>((resolve) => call.on("error", resolve).on("end", () => resolve(undefined)));
      call.on("data", () => {});
      call.write({ repository: { ...repository, relativePath } });
      call.write({ data: Buffer.from(`0032want ${tip}\n${ending}`) });
      return { call, ended };
    };
    const complete = "00000009done\n";
    const held = fetchFor("10.0.0.1", "a.git", "");
    await until("pack-objects is in progress", async () => /^gitaly_pack_objects_in_progress 1$/m.test(await node.metrics()));
    const refused = fetchFor("10.0.0.1", "b.git", complete);
    refused.call.end();
    expect(await refused.ended).toMatchObject({ code: status.RESOURCE_EXHAUSTED, details: "maximum time in concurrency queue reached" });
    const other = fetchFor("10.0.0.2", "b.git", complete);
    other.call.end();
    expect(await other.ended).toBeUndefined();
    held.call.cancel();
    await held.ended;
    expect(await node.metrics()).toMatch(/^gitaly_pack_objects_dropped_total\{reason="max_time"\} 1$/m);
  });

  test("a push that must wait for too long changes nothing and says why", async () => {
    await git("-C", work, "commit", "-q", "--allow-empty", "-m", "second");
    {
      await using _held = await hold("PostReceivePack");
      const push = await runGit(["-C", work, "push", url("a.git"), "main"]);
      expect([push.code, push.stderr]).toEqual([1, expect.stringMatching(/remote: too many requests like this one \(maximum time/)]);
    }
    expect(await git("ls-remote", url("a.git"), "main")).not.toContain((await git("-C", work, "rev-parse", "main")).trim());
  });

  test("pushes with a large object or a large pack are refused with the limit, small ones that are served together as well", async () => {
    const push = async (content: Uint8Array) => {
      await writeFile(join(work, "file"), content);
      await git("-C", work, "add", "file");
      await git("-C", work, "commit", "-q", "--amend", "--no-edit");
      return await runGit(["-C", work, "push", url("a.git"), "main"]);
    };
    expect((await push(Buffer.alloc(1_000_001))).stderr).toMatch(
      /\(object \w{40} has 1000001 bytes, and the server takes at most 1000000 /,
    );
    expect((await push(randomBytes(2_200_000))).stderr).toContain("(pack exceeds maximum allowed size (2.00 MiB))");
    expect(await push(Buffer.alloc(1_000_000))).toMatchObject({ code: 0 });
  });

  test("fsck refuses what the operator wants", async () => {
    const blob = Buffer.from((await git("-C", work, "rev-parse", "HEAD:file")).trim(), "hex");
    await writeFile(join(work, "tree"), Buffer.concat([Buffer.from("0100644 file\0"), blob]));
    const tree = (await git("-C", work, "hash-object", "-t", "tree", "-w", "--literally", join(work, "tree"))).trim();
    const commit = (await git("-C", work, "commit-tree", "-m", "padded", tree)).trim();
    const { stderr } = await runGit(["-C", work, "push", url("a.git"), `${commit}:refs/heads/padded`]);
    expect(stderr).toContain(`(object ${tree}: zeroPaddedFilemode: contains zero-padded file modes)`);
  });

  test("calls beyond a rate are refused, over HTTP with a status, a time and a sentence", async () => {
    const push = await runGit(["-C", work, "push", url("a.git"), "main"]);
    expect(push.stderr).toMatch(/remote: too many requests like this one \(rate limit reached\)/);
    const answer = await fetch(`${url("a.git")}/info/refs?service=git-receive-pack`);
    expect([answer.status, Number(answer.headers.get("retry-after"))]).toEqual([429, expect.closeTo(3600, -2)]);
    for (let i = 0; i < 2; i++) await client.ref.findDefaultBranchName({ repository });
    expect(await failureOf(client.ref.findDefaultBranchName({ repository }))).toMatchObject({
      ...{ code: "limit_exceeded", message: "rate limit reached" },
    });
  });
});
