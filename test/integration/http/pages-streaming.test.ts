import { join } from "node:path";
import { expect, test } from "vitest";
import { tempDir } from "../../support/base/temp-dir.ts";
import { until } from "../../support/base/until.ts";
import { HeldGit } from "../../support/git/held-git.ts";
import { importFiles } from "../../support/git/import-files.ts";
import { startPagesNode } from "../../support/http/pages-node.ts";

test("a browser gets the beginning of a compressed diff of 500 files before git has compared them", async () => {
  await using dir = await tempDir();
  const git = new HeldGit(dir.path, "*--patch*");
  await using node = await startPagesNode("plain disk", { GITALY_GIT_BIN_PATH: git.path });
  await importFiles(
    join(node.storageDir, "app.git"),
    Array.from({ length: 500 }, (_, i) => ({ path: `f${i}`, content: `line of file ${i}\n` })),
  );
  using _hold = git.holdNext();
  const answer = await fetch(`${node.url}/app.git/-/commit/main`);
  expect(answer.headers.get("content-encoding")).toBe("gzip");
  let html = "";
  const reading = (async () => {
    for await (const chunk of answer.body ?? []) html += Buffer.from(chunk).toString();
  })();
  await until("the heading of the files has come while git waits", () => html.includes("changed files") && git.isRunning);
  await git.release();
  await reading;
  expect(html.match(/line of file/g)).toHaveLength(500);
});
