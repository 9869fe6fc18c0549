import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { commitAll } from "../support/git/awkward-repo.ts";
import { TempRepo } from "../support/git/temp-repo.ts";
import { hasGo } from "../support/grpc/gitaly-client-program.ts";
import { startPagesNode } from "../support/http/pages-node.ts";
import { peerSuite } from "../support/project/peer-suite.ts";

const { missing, required } = peerSuite("go-modules", hasGo ? undefined : "Go is not installed");
const host = "git.example.com";

test.skipIf(missing !== undefined && !required).each(["object store", "plain disk"] as const)(
  "the go command downloads modules from the %s, with and without .git in the module path",
  async (kind) => {
    await using node = await startPagesNode(kind, { GITALY_HTTP_NAMES: host });
    await using work = await TempRepo.create();
    await using home = await TempRepo.create({ init: false });
    await commitAll(work, { "a.go": "package a\n", "sub/go.mod": `module ${host}/group/app/sub\n` });
    for (const tag of ["v1.0.0", "sub/v1.0.0"]) await work.git("tag", tag);
    await node.push(work, "group/app.git");
    // An import path has no port, so the node acts as the HTTP proxy of every request. No name is resolved.
    const env = {
      PATH: process.env["PATH"],
      HOME: home.dir,
      GOPATH: join(home.dir, "go"),
      GOFLAGS: "-modcacherw",
      GOPRIVATE: host,
      GOINSECURE: host,
      GOTOOLCHAIN: "local",
      GIT_ALLOW_PROTOCOL: "http",
      http_proxy: node.url,
      https_proxy: node.url,
    };
    for (const path of ["group/app.git", "group/app", "group/app/sub"]) {
      const { stdout } = await promisify(execFile)("go", ["mod", "download", "-json", `${host}/${path}@v1.0.0`], { cwd: home.dir, env });
      expect(JSON.parse(stdout)).toMatchObject({ Path: `${host}/${path}`, Sum: expect.stringMatching(/^h1:/) });
    }
  },
);
