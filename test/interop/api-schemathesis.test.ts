import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { describe, expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { createTreeRepo } from "../support/git/tree-repo.ts";
import { ApiScene } from "../support/http/api-scene.ts";
import { peerSuite } from "../support/project/peer-suite.ts";
import { sized, testSeed } from "../support/project/soak.ts";

const program = join(packageRoot, "node_modules", ".cache", "gitaly-gossip", "schemathesis", "bin", "schemathesis");
const { missing, required } = peerSuite(
  "api-schemathesis",
  existsSync(program) ? undefined : "not installed: Schemathesis (.ci/schemathesis installs it)",
);
/** Random requests for each operation. 420 make about 10,000 in all. */
const examples = sized({ ci: 5, soak: 420 });
const checks = ["not_a_server_error", "status_code_conformance", "response_schema_conformance"];

describe.skipIf(missing !== undefined && !required)("a client that makes requests from the description", () => {
  test(
    "gets no answer that is the node's fault, and none that is not described",
    async () => {
      await using scene = await ApiScene.start("standalone");
      await using work = await createTreeRepo();
      const api = await scene.publish(work);
      const sample = ["--max-examples", String(examples), "--seed", String(testSeed())];
      const options = [...sample, "--phases", "coverage,fuzzing", "--checks", checks.join(","), "--no-color"];
      const child = spawn(program, ["run", `${api.url}/-/api/openapi.json`, ...options], {
        cwd: work.dir,
        env: { PATH: process.env["PATH"], HOME: work.dir },
        stdio: ["ignore", "pipe", "inherit"],
      });
      const [report, [code]] = await Promise.all([text(child.stdout), once(child, "close")]);
      expect([code, report]).toEqual([0, expect.stringContaining("Coverage")]);
      process.stdout.write(`api-schemathesis: ${/\d+ generated.*/.exec(report)?.[0]}\n`);
    },
    Math.max(300_000, 10_000 * examples),
  );
});
