import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { packageRoot } from "../../../src/base/index.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { ApiScene } from "../../support/http/api-scene.ts";

const run = promisify(execFile);

test("the lines of docs/guides/api.md for curl work in their order", async () => {
  const page = readFileSync(join(packageRoot, "docs", "guides", "api.md"), "utf8");
  const [, script = ""] = /^```sh\n(.*?)^```$/ms.exec(page) ?? [];
  expect(script.match(/^curl /gm)).toHaveLength(5);
  await using scene = await ApiScene.start("standalone");
  await using work = await TempRepo.create();
  await work.commit("README.md", "# My ap\n");
  const api = await scene.publish(work);
  writeFileSync(join(work.dir, ".curlrc"), "fail-with-body\nsilent\nshow-error\n");
  const env = { PATH: process.env["PATH"], CURL_HOME: work.dir };
  const here = script.replace("http://127.0.0.1:8076/demo/app.git", api.url);
  const { stdout } = await run("bash", ["-euc", here], { env });
  expect(stdout).toMatch(/^# My ap\n\[\n{"path":"README.md".*\n\+# My app\n/s);
  expect((await api.ask("GET", "/raw/main/README.md")).bytes.toString()).toBe("# My app\n");
  expect((await api.ask("GET", "/commit/main")).json.parents).toHaveLength(2);
});
