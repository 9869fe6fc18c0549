import { expect, test } from "vitest";
import { loadConfig, showConfig } from "../../../src/config/index.ts";
import { configInput, problemsOf } from "../../support/config/config-input.ts";

const load = (toml: string) => loadConfig(configInput({ toml }));

const ofGitaly = `
[[concurrency]]
rpc = "/gitaly.SmartHTTPService/PostUploadPack"
max_per_repo = 20
max_queue_size = 10
max_queue_wait = "1m"

[[concurrency]]
rpc = "/gitaly.SSHService/SSHUploadPack"

[[rate_limiting]]
rpc = "/gitaly.RepositoryService/OptimizeRepository"
interval = "1m30s"
burst = 5

[pack_objects_limiting]
max_concurrency = 15
max_queue_length = 200
max_queue_wait = "60s"
adaptive = false
`;

test("limits stand in the file as Gitaly has them, and one without a number is none", () => {
  expect(load(ofGitaly).limits).toEqual({
    concurrency: [{ method: "gitaly.SmartHTTPService/PostUploadPack", limit: 20, maxQueueLength: 10, maxQueueWaitMs: 60_000 }],
    rates: [{ method: "gitaly.RepositoryService/OptimizeRepository", intervalMs: 90_000, burst: 5 }],
    packObjects: { limit: 15, maxQueueLength: 200, maxQueueWaitMs: 60_000 },
  });
  expect(load("").limits).toEqual({ concurrency: [], rates: [], packObjects: { limit: 200, maxQueueLength: 0, maxQueueWaitMs: 0 } });
});

test("limits of pushes and severities of fsck come from Gitaly's [[git.config]] too, and the smaller limit counts", () => {
  const git = (toml: string) => load(toml).git;
  expect(git("")).toEqual({
    binPath: "git",
    cgroups: expect.objectContaining({ repositories: expect.objectContaining({ count: 0 }) }),
    pushRestrictions: { denyDeletes: false, denyNonFastForwards: false },
    maxWaitMs: 60_000,
    rotatedSigningKeys: [],
    maxPackBytes: 32 * 2 ** 30,
    maxNewObjectBytes: undefined,
    fsck: { pushedObjects: {}, storedObjects: {} },
  });
  const entry = (key: string, value: string) => `[[git.config]]\nkey = "${key}"\nvalue = "${value}"\n`;
  expect(git(entry("receive.maxInputSize", "2g")).maxPackBytes).toBe(2 * 2 ** 30);
  expect(git(`git.max_push_bytes = "1GiB"\ngit.max_object_bytes = "5MB"\n${entry("receive.maxInputSize", "2G")}`)).toMatchObject({
    ...{ maxPackBytes: 2 ** 30, maxNewObjectBytes: 5_000_000 },
  });
  expect(git(entry("receive.maxInputSize", "0")).maxPackBytes).toBe(32 * 2 ** 30);
  const fsck = load(entry("fsck.missingEmail", "ignore") + entry("receive.fsck.badTimezone", "error") + entry("pack.threads", "1"));
  expect(fsck.git.fsck).toEqual({ pushedObjects: { badTimezone: "error" }, storedObjects: { missingEmail: "ignore" } });
  expect(fsck.ignored).toEqual(["git.config"]);
});

test("the output of config show loads again", () => {
  const { toml } = showConfig(configInput({ toml: ofGitaly }));
  expect(load(toml).limits).toEqual(load(ofGitaly).limits);
});

test.each([
  ['[[concurrency]]\nrpc = "PostUploadPack"\nmax_per_repo = 1', "gitaly.toml:2 concurrency[0].rpc: must be the full name of an RPC"],
  ['[[concurrency]]\nrpc = "/a.B/C"\nmax_per_repo = -1', "gitaly.toml:3 concurrency[0].max_per_repo: must be a whole number"],
  ['[[concurrency]]\nrpc = "/a.B/C"\nadaptive = true', "gitaly.toml:3 concurrency[0].adaptive: is not built yet; give a fixed limit"],
  ['[[concurrency]]\nrpc = "/a.B/C"\nmax_repo = 1', 'gitaly.toml:1 concurrency[0]: Unrecognized key: "max_repo"'],
  ['[[git.config]]\nkey = "receive.maxInputSize"\nvalue = "2 Gbit"', 'gitaly.toml:3 git.config[0].value: must be bytes, like "500m"'],
  ['[[git.config]]\nkey = "fsck.badEmail"\nvalue = "info"', 'gitaly.toml:3 git.config[0].value: must be "error", "warn" or "ignore"'],
  ['[[git.config]]\nkey = "receive.fsck.skipList"\nvalue = "/x"', "not built yet"],
  ['[[rate_limiting]]\nrpc = "/a.B/C"\ninterval = 5\nburst = 1', "gitaly.toml:3 rate_limiting[0].interval: must be a duration"],
  ['[[rate_limiting]]\nrpc = "/a.B/C"\ninterval = "5s"', "gitaly.toml:1 rate_limiting[0].burst: must be a whole number"],
])("%j is refused at its line", (toml, problem) => {
  expect(problemsOf(() => load(toml))).toEqual([expect.stringContaining(problem)]);
});

test("git's processes are limited by keys of [git] and by Gitaly's [cgroups]", () => {
  const { git } = load(`
    [git]
    max_processes = 8
    max_process_wait = "5s"
    max_process_bytes = "2GiB"
    [cgroups]
    hierarchy_root = "gitlab.slice/gitaly"
    memory_bytes = 64424509440
    cpu_shares = 1024
    cpu_quota_us = 400000
    [cgroups.repositories]
    count = 1000
    max_cgroups_per_repo = 2
    memory_bytes = 32212254720
    cpu_shares = 512
    cpu_quota_us = 200000`);
  expect(git).toMatchObject({ maxChildren: 8, maxWaitMs: 5000, maxProcessBytes: 2 ** 31 });
  expect(git.cgroups).toEqual({
    mountpoint: "/sys/fs/cgroup",
    hierarchyRoot: "gitlab.slice/gitaly",
    memoryBytes: 64_424_509_440,
    cpuShares: 1024,
    cpuQuotaUs: 400_000,
    repositories: { count: 1000, maxCgroupsPerRepo: 2, memoryBytes: 32_212_254_720, cpuShares: 512, cpuQuotaUs: 200_000 },
  });
});

test("receive.denyDeletes and receive.denyNonFastForwards take git's booleans, and the last value counts", () => {
  const entry = (key: string, value: string) => `[[git.config]]\nkey = "receive.${key}"\nvalue = ${value}\n`;
  const restrictions = (toml: string) => load(toml).git.pushRestrictions;
  expect(restrictions(entry("denydeletes", '"Yes"'))).toEqual({ denyDeletes: true, denyNonFastForwards: false });
  expect(restrictions(entry("denyNonFastForwards", "true"))).toEqual({ denyDeletes: false, denyNonFastForwards: true });
  expect(restrictions(entry("denyDeletes", '"1"') + entry("denyDeletes", '"off"'))?.denyDeletes).toBe(false);
  expect(() => restrictions(entry("denyDeletes", '"ture"'))).toThrow(expect.objectContaining({ code: "bad_config" }));
});
