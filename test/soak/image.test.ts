import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { tempDir } from "../support/base/temp-dir.ts";
import { until } from "../support/base/until.ts";
import { TempRepo } from "../support/git/temp-repo.ts";
import { listenHttp } from "../support/http/stub-http.ts";
import { buildImage, execForm } from "../support/project/dockerfile.ts";
import { peerSuite } from "../support/project/peer-suite.ts";
import { withoutDatabase } from "../support/server/gitaly-process.ts";
import { readFacts } from "../support/server/server-fixture.ts";
import { azuriteMissing, startAzurite } from "../support/storage/azurite.ts";
import { fakeGcsMissing, startFakeGcs } from "../support/storage/fake-gcs-server.ts";
import { installedProgram } from "../support/storage/s3-server.ts";
import { seaweedfsMissing, startSeaweedfs } from "../support/storage/seaweedfs.ts";

const node = installedProgram("node-24", "node");
const notRoot = process.getuid?.() === 0 ? undefined : "the Dockerfile's commands need root";
const { missing, required } = peerSuite("image", notRoot ?? node.missing ?? seaweedfsMissing ?? fakeGcsMissing ?? azuriteMissing);

describe.skipIf(missing !== undefined && !required)("what the Dockerfile builds, run by its user,", () => {
  let root: string;
  beforeAll(async () => {
    const dir = await tempDir();
    chmodSync(dir.path, 0o755);
    root = await buildImage(dir.path, { ...process.env, PATH: `${dirname(node.path)}:${process.env["PATH"]}` });
    return () => dir[Symbol.asyncDispose]();
  }, 900_000);

  /** Starts a node, pushes to it and clones from it, and stops it. */
  async function expectToServe(name: string, settings: Readonly<Record<string, string>>): Promise<void> {
    const dataDir = join(root, "var", "lib", "gitaly", name);
    const readyFile = `${dataDir}.ready`;
    const PATH = [join(root, "usr", "local", "bin"), dirname(node.path), "/usr/bin", "/bin"].join(":");
    const options = { cwd: root, uid: 1000, gid: 1000, env: { PATH, HOME: dataDir, GITALY_DATA_DIR: dataDir, ...settings } };
    // What precedes it is the init, which comes from the package manager.
    const program = execForm("ENTRYPOINT").at(-1) ?? "";
    const ports = ["--listen-addr", "--http-addr", "--gossip-addr"].flatMap((flag) => [flag, "127.0.0.1:0"]);
    const server = spawn(program, [...execForm("CMD"), ...ports, "--ready-file", readyFile], options);
    onTestFinished(() => void server.kill("SIGKILL"));
    const exited = once(server, "exit");
    let output = "";
    for (const stream of [server.stdout, server.stderr]) stream.on("data", (chunk) => (output += chunk));
    const isReady = () => {
      if (server.exitCode !== null) throw new Error(output);
      return existsSync(readyFile);
    };
    await until("the node is ready", isReady, 120_000, () => output);

    const { grpc, http } = readFacts(readyFile);
    await promisify(execFile)(program, ["repo", "create", "app.git", "--addr", `http://${grpc}`], options);
    await using work = await TempRepo.create();
    const tip = await work.commit("README", "hello\n");
    await work.git("push", `http://${http}/app.git`, "main");
    await work.git("clone", `http://${http}/app.git`, "clone");
    expect(await work.git("-C", "clone", "rev-parse", "HEAD")).toContain(tip);
    server.kill("SIGTERM");
    expect(await exited, output).toEqual([0, null]);
  }

  test("serves from a directory, with the embedded PostgreSQL and tracing", async () => {
    const paths: unknown[] = [];
    await using collector = await listenHttp((request, response) => {
      paths.push(request.url);
      request.resume().on("end", () => response.end());
    });
    await expectToServe("directory", { GITALY_TRACING_ENDPOINT: collector.url });
    expect(paths).toContain("/v1/traces");
    expect(existsSync(join(root, "var", "lib", "gitaly", "directory", "postgres"))).toBe(true);
  });

  test("serves from S3", async () => {
    await using s3 = await startSeaweedfs();
    await expectToServe("s3", { ...withoutDatabase, GITALY_OBJECT_STORAGE_URL: await s3.createBucket() });
  });

  test("serves from Google Cloud Storage", async () => {
    await using gcs = await startFakeGcs();
    chmodSync(dirname(gcs.env["GOOGLE_APPLICATION_CREDENTIALS"] ?? ""), 0o755);
    await expectToServe("gcs", { ...withoutDatabase, ...gcs.env, GITALY_OBJECT_STORAGE_URL: await gcs.createBucket() });
  });

  test("serves from Azure Blob Storage", async () => {
    await using azure = await startAzurite();
    await expectToServe("azure", { ...withoutDatabase, GITALY_OBJECT_STORAGE_URL: await azure.createBucket() });
  });
});
