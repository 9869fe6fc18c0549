import { expect, test } from "vitest";
import { CodedError, neverAborted } from "../../../../../../src/base/index.ts";
import type { RepositoryCache } from "../../../../../../src/cache/index.ts";
import type { FetchCommand, Git } from "../../../../../../src/git/index.ts";
import { encodePkt } from "../../../../../../src/git/protocol/pkt-line.ts";
import { noMetrics, silentLogger } from "../../../../../../src/observability/index.ts";
import { responseKey, SharedFetches } from "../../../../../../src/repository/clustered/read/fetches/shared-fetches.ts";
import { deferred } from "../../../../../support/base/deferred.ts";
import { readAll } from "../../../../../support/base/read-all.ts";
import { SimClock } from "../../../../../support/base/sim-clock.ts";
import { until } from "../../../../../support/base/until.ts";
import { ServicesFixture } from "../../../../../support/grpc/services-fixture.ts";

const oid = "1".repeat(40);
const request = Buffer.concat([encodePkt("command=fetch"), Buffer.from("0001"), encodePkt(`want ${oid}\n`), Buffer.from("0000")]);

/** Fetches whose answers `run` gives, one for each run of git. */
function sceneOf(run: (run: number, fail: () => void) => AsyncIterable<Uint8Array>) {
  const fixture = new ServicesFixture();
  fixture.add("a.git", { "refs/heads/main": oid });
  const clock = new SimClock();
  const state = { runs: 0 };
  const git: Partial<Git> = {
    uploadPack: (_view, _body, { onFailure }) => run(++state.runs, () => onFailure?.(new CodedError("git_failed", "git failed"))),
  };
  const cache: Partial<RepositoryCache> = { acquireGeneration: async () => fixture.lease("a.git"), reportDamage: async () => 0 };
  const deps = { git: git as Git, cache: cache as RepositoryCache, clock, logger: silentLogger, metrics: noMetrics };
  const fetches = new SharedFetches({ keepMs: 1000 }, deps);
  const fetch = async () => {
    const body = async function* () {
      yield request;
    };
    await using lease = fixture.lease("a.git");
    return Buffer.concat(await readAll(fetches.serve(lease, body(), { gitProtocol: "version=2", signal: neverAborted }))).toString();
  };
  return { fixture, clock, state, fetch };
}

test("an answer is used again until its time is over, and no lease stays", async () => {
  const { fixture, clock, state, fetch } = sceneOf(async function* (run) {
    yield Buffer.from(`answer ${run}`);
  });
  expect([await fetch(), await fetch()]).toEqual(["answer 1", "answer 1"]);
  await clock.advance(1001);
  expect(await fetch()).toBe("answer 2");
  expect([state.runs, fixture.openLeases]).toEqual([2, 0]);
});

test("an answer that explains a failure of git is for one client only", async () => {
  const { fetch } = sceneOf(async function* (run, fail) {
    yield Buffer.from(`half an answer ${run}`);
    fail();
  });
  expect([await fetch(), await fetch()]).toEqual(["half an answer 1", "half an answer 2"]);
});

test.each(["a refusal", "an error"])("a client that waited for another one's answer and meets %s is answered for itself", async (kind) => {
  const asked = deferred();
  const { state, fetch } = sceneOf(async function* (run, fail) {
    if (run > 1) return yield Buffer.from("the pack");
    await asked.promise;
    fail();
    if (kind === "an error") throw new Error("broken");
    yield encodePkt("ERR upload-pack: not our ref");
  });
  const first = fetch().catch((error: Error) => error.message);
  const second = fetch();
  await until("the first run has begun", () => state.runs > 0);
  asked.resolve();
  expect(await first).toMatch(kind === "an error" ? "broken" : "ERR upload-pack");
  expect(await second).toBe("the pack");
});

test("a key changes with the refs that the command depends on, and with a prune", () => {
  const fixture = new ServicesFixture();
  const command = (refs: FetchCommand["refs"]) => ({ refs, digest: "d", bytes: request, isClone: true });
  const keys = (refs: Record<string, string>, content = {}) => {
    fixture.add("a.git", refs, content);
    const lease = fixture.lease("a.git");
    return (["none", "tags", "all"] as const).map((kind) => responseKey(lease, command(kind)));
  };
  const before = keys({ "refs/heads/main": oid });
  const same = (after: string[]) => after.map((key, i) => key === before[i]);
  expect(same(keys({ "refs/heads/main": oid, "refs/heads/side": oid }, { n: 2 }))).toEqual([true, true, false]);
  expect(same(keys({ "refs/heads/main": oid, "refs/tags/v1": oid }, { n: 3 }))).toEqual([true, false, false]);
  expect(same(keys({ "refs/heads/main": oid }, { pruneEpoch: 1, n: 4 }))).toEqual([false, false, false]);
  expect(same(keys({ "refs/heads/main": oid }, { repoId: "another", n: 5 }))).toEqual([false, false, false]);
});
