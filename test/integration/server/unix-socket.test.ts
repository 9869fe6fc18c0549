import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { expect, test } from "vitest";
import { prepareSocketPath } from "../../../src/server/listeners/unix-socket.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

test("a socket that a killed process left is removed, and a free path is left alone", async () => {
  await using dir = await tempDir();
  const path = join(dir.path, "s");
  await prepareSocketPath(path);
  const script = `require("net").createServer().listen(${JSON.stringify(path)}, () => process.kill(process.pid, "SIGKILL"))`;
  expect(spawnSync(process.execPath, ["-e", script]).signal).toBe("SIGKILL");
  expect(existsSync(path)).toBe(true);
  await prepareSocketPath(path);
  expect(existsSync(path)).toBe(false);
});

test("a socket on which another process listens stays, and so does anything that is no socket", async () => {
  await using dir = await tempDir();
  const [socket, file] = [join(dir.path, "s"), join(dir.path, "f")];
  const server = createServer().listen(socket);
  await once(server, "listening");
  await expect(prepareSocketPath(socket)).rejects.toMatchObject({ code: "failed_precondition" });
  expect(existsSync(socket)).toBe(true);
  server.close();
  writeFileSync(file, "precious");
  await expect(prepareSocketPath(file)).rejects.toMatchObject({ code: "bad_config" });
  expect(readFileSync(file, "utf8")).toBe("precious");
});

test.each([
  ["/nowhere/s", /directory of the Unix socket does not exist/],
  [`/tmp/${"x".repeat(110)}`, /at most 103 bytes/],
])("no socket can be at %s", async (path, message) => {
  await expect(prepareSocketPath(path)).rejects.toMatchObject({ code: "bad_config", message: expect.stringMatching(message) });
});
