import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { systemClock } from "../../../src/base/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { gitlabOptions, openHooks } from "../../../src/server/open-hooks.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

test("a directory of hooks that is not there, or has hooks outside PHASE.d, is in the log, because pushes would slip past its hooks", async () => {
  await using dir = await tempDir();
  const warnings: unknown[] = [];
  const logger = { ...silentLogger, warn: (_message: string, fields?: object) => void warnings.push(fields) };
  const git = { runHook: () => Promise.reject(new Error("not needed")) };
  const open = (customHooksDir: string) => {
    const urls = { "pre-receive": undefined, update: undefined, "post-receive": undefined };
    const hooks = { customHooksDir, timeoutMs: 1000, urls, webhookSecret: undefined };
    return openHooks({ hooks, gitlab: undefined }, { git, clock: systemClock, logger });
  };
  await open(dir.path);
  await open(join(dir.path, "hoks"));
  expect(warnings).toEqual([{ customHooksDir: join(dir.path, "hoks") }]);
  writeFileSync(join(dir.path, "pre-receive"), "", { mode: 0o755 });
  await open(dir.path);
  expect(warnings.slice(1)).toEqual([{ files: [join(dir.path, "pre-receive")] }]);
});

test("GitLab's ca_path may have subdirectories, and an error names the key", async () => {
  await using dir = await tempDir();
  mkdirSync(join(dir.path, "java"));
  writeFileSync(join(dir.path, "own.pem"), "own certificate");
  const options = (caPath: string) => gitlabOptions({ secret: "s", caPath } as Parameters<typeof gitlabOptions>[0]);
  expect((await options(dir.path)).ca).toMatch(/\nown certificate$/);
  await expect(options(join(dir.path, "missing"))).rejects.toMatchObject({
    fields: { problems: [{ name: "gitlab.http-settings.ca_path" }] },
  });
});
