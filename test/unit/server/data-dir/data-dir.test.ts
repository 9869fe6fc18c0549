import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { identifyProcess, isRunning, systemRandom } from "../../../../src/base/index.ts";
import { defaultDataDir } from "../../../../src/config/index.ts";
import { chooseDataDir } from "../../../../src/server/data-dir/choose-data-dir.ts";
import { lockDataDir } from "../../../../src/server/data-dir/data-dir-lock.ts";
import { chooseNodeName, persistNodeName } from "../../../../src/server/data-dir/node-name.ts";

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "data-dir-"));
});
afterEach(() => rmSync(root, { recursive: true }));

const lock = (dir: string) => lockDataDir(dir, systemRandom);
const chooseWith = (hosts: string[], hasStoreUrl: boolean, given?: string) => {
  const joinAddrs = hosts.map((host) => ({ scheme: "grpc" as const, host, port: 8075, text: host }));
  return chooseDataDir({ given, joinAddrs, hasStoreUrl, defaultDir: join(root, "gitaly") }, systemRandom);
};
const choose = (joins: boolean, given?: string) => chooseWith(joins ? ["127.0.0.1"] : [], false, given);

test("the error for a directory in use has the holder's name and the command that joins it", () => {
  using held = lock(join(root, "d"));
  held.describe("n1:8075", "127.0.0.1:8075");
  expect(() => lock(join(root, "d"))).toThrowError(
    expect.objectContaining({
      code: "data_dir_in_use",
      fields: { pid: process.pid, node: "n1:8075", joinWith: "gitaly serve --join-addr http://127.0.0.1:8075" },
    }),
  );
});

test("the error for a directory that cannot be created has its path, the errno and the flag that chooses another one", () => {
  writeFileSync(join(root, "file"), "");
  expect(() => lock(join(root, "file"))).toThrowError(
    expect.objectContaining({
      code: "failed_precondition",
      message: "the data directory cannot be made or written; --data-dir names another",
      fields: { dir: join(root, "file"), errno: "EEXIST" },
    }),
  );
});

test("a released directory can be locked again, and no temporary file is left", () => {
  lock(root)[Symbol.dispose]();
  using _again = lock(root);
  expect(readdirSync(root)).toEqual(["lock"]);
});

test("the lock of a process that was killed is taken over", async () => {
  const child = spawn("sleep", ["60"]);
  const dead = identifyProcess(child.pid as number);
  child.kill("SIGKILL");
  await once(child, "exit");
  writeFileSync(join(root, "lock"), JSON.stringify(dead));
  using held = lock(root);
  expect(JSON.parse(readFileSync(join(held.dir, "lock"), "utf8")).pid).toBe(process.pid);
});

test("when two nodes take over a dead lock at the same time, only one gets it", () => {
  const dead = JSON.stringify({ pid: 999_999_999, startTime: "1" });
  const living = JSON.stringify(identifyProcess(process.pid));
  const file = join(root, "lock");
  writeFileSync(file, dead);
  const kill = vi.spyOn(process, "kill").mockImplementation((pid) => {
    if (pid === process.pid) return true;
    // This node has read the dead lock and checks its holder. At this moment the other node replaces the lock.
    rmSync(file);
    writeFileSync(file, living);
    throw Object.assign(new Error("ESRCH"), { code: "ESRCH" });
  });
  try {
    expect(() => lock(root)).toThrowError(expect.objectContaining({ code: "data_dir_in_use" }));
  } finally {
    kill.mockRestore();
  }
  expect(readFileSync(file, "utf8")).toBe(living);
  expect(readdirSync(root)).toEqual(["lock"]);
});

test("a running process that has the pid of a dead holder does not hold the lock", () => {
  writeFileSync(join(root, "lock"), JSON.stringify({ pid: process.pid, startTime: "1" }));
  using held = lock(root);
  expect(existsSync(join(held.dir, "lock"))).toBe(true);
  expect(isRunning({ pid: process.pid, startTime: "1" })).toBe(false);
});

test.each(["", "{", '{"pid":-1,"startTime":""}', "null"])("a damaged lock file %j is taken over", (content) => {
  writeFileSync(join(root, "lock"), content);
  using held = lock(root);
  expect(JSON.parse(readFileSync(join(held.dir, "lock"), "utf8")).pid).toBe(process.pid);
});

test("a founder uses the default directory, and a joiner uses the first free one beside it", () => {
  using joiner = choose(true);
  expect(joiner.dir).toBe(join(root, "gitaly-2"));
  using founder = choose(false);
  expect(founder.dir).toBe(join(root, "gitaly"));
  const third = choose(true);
  expect(third.dir).toBe(join(root, "gitaly-3"));
  third[Symbol.dispose]();
  using again = choose(true);
  expect(again.dir).toBe(join(root, "gitaly-3"));
  expect(() => choose(false)).toThrowError(expect.objectContaining({ code: "data_dir_in_use" }));
  expect(() => choose(true, joiner.dir)).toThrowError(expect.objectContaining({ code: "data_dir_in_use" }));
});

test("a founder keeps its directory when it is given the addresses of other hosts, and no joiner takes it", () => {
  const chosen = (host: string, hasStoreUrl = true) => {
    using held = chooseWith([host], hasStoreUrl);
    return held.dir.slice(root.length + 1);
  };
  const serve = (name: string) => writeFileSync(join(root, name, "cluster-id"), "0".repeat(32));
  expect(chosen("gitaly-1.internal")).toBe("gitaly-2");
  {
    using _founder = choose(false);
    serve("gitaly");
    expect(chosen("gitaly-1.internal")).toBe("gitaly-2");
  }
  expect(chosen("gitaly-1.internal")).toBe("gitaly");
  expect([chosen("localhost"), chosen("127.0.0.1"), chosen("gitaly-1.internal", false)]).toEqual(Array(3).fill("gitaly-2"));
  // A trial with the embedded store was another cluster.
  mkdirSync(join(root, "gitaly", "objects"));
  serve("gitaly/objects");
  expect(chosen("gitaly-1.internal")).toBe("gitaly-2");
  writeFileSync(join(root, "gitaly", "cluster-id"), "1".repeat(32));
  expect(chosen("gitaly-1.internal")).toBe("gitaly");
  // Earlier releases have moved such a node already.
  serve("gitaly-2");
  expect(chosen("gitaly-1.internal")).toBe("gitaly-2");
});

test("the default directory follows XDG_DATA_HOME", () => {
  expect(defaultDataDir({ XDG_DATA_HOME: "/x" })).toBe("/x/gitaly");
  expect(defaultDataDir({})).toMatch(/\.local\/share\/gitaly$/);
});

test("a node keeps the name of its first start", () => {
  const choose = (given: string | undefined, grpcPort: number) => chooseNodeName({ given, dataDir: root, hostname: "host_1!", grpcPort });
  expect(choose(undefined, 8075)).toEqual({ name: "host_1-:8075", isGenerated: true });
  expect(choose(undefined, 9999)).toEqual({ name: "host_1-:9999", isGenerated: true });
  persistNodeName(root, "host_1-:8075");
  expect(choose(undefined, 9999)).toEqual({ name: "host_1-:8075", isGenerated: false });
  expect(choose("other", 9999)).toEqual({ name: "other", isGenerated: false });
  persistNodeName(root, "other");
  expect(choose(undefined, 1)).toEqual({ name: "other", isGenerated: false });
  expect(() => choose("a b", 1)).toThrowError(expect.objectContaining({ code: "bad_config" }));
});
