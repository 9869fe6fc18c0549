import { describe, expect, test } from "vitest";
import type { ServerFacts } from "../../../../src/db/hosts/server-facts.ts";
import { defaultLagOptions, judge, type KnownPrimary, type Verdict } from "../../../../src/db/hosts/verdict.ts";
import { WalHistory } from "../../../../src/db/hosts/wal-history.ts";
import { standbyFacts, subscriberFacts } from "../../../support/db/server-facts.ts";

const MiB = 1024n * 1024n;
const limits = { ...defaultLagOptions, ignoreReplicationLagTime: false, doubleReplicationLagTime: false };
const at = (lsn: bigint, given: Partial<KnownPrimary> = {}): KnownPrimary => ({
  position: { systemId: "7000", timeline: 1, lsn },
  answers: true,
  ...given,
});
const away = { answers: false };
const unknown: KnownPrimary = { position: undefined, answers: false };
const lagging: Verdict = { usable: false, reason: "lag", stale: false, lagBytes: undefined, lagMs: undefined };

type Case = [title: string, facts: ServerFacts, primary: KnownPrimary, expected: string, before?: Verdict];

describe("while the primary answers", () => {
  test.each<Case>([
    [
      "a recent transaction is enough, whatever bytes are missing",
      standbyFacts({ replayDelayMs: 60_000, replayLsn: 1n }),
      at(100n * MiB),
      "",
    ],
    ["an old transaction with few missing bytes: the primary is idle", standbyFacts({ replayDelayMs: 9e6 }), at(1000n + 8n * MiB), ""],
    ["an old transaction with many missing bytes", standbyFacts({ replayDelayMs: 60_001 }), at(1001n + 8n * MiB), "lag"],
    [
      "a new standby that has replayed no transaction is judged by its missing bytes",
      standbyFacts({ replayDelayMs: undefined }),
      at(1000n),
      "",
    ],
    ["an unknown age does not count as zero", standbyFacts({ replayDelayMs: undefined }), at(100n * MiB), "lag"],
    [
      "a restarted standby that does not stream and has received only the start of a segment",
      standbyFacts({ replayDelayMs: 9e6, receiveLsn: 512n, streaming: false }),
      at(1000n),
      "",
    ],
    ["nothing is known", standbyFacts({ replayDelayMs: undefined, replayLsn: undefined, receiveLsn: undefined }), at(1000n), "lag_unknown"],
    [
      "an older timeline, without streaming",
      standbyFacts({ replayDelayMs: 9e6, streaming: false, receiveLsn: undefined }),
      {
        position: { systemId: "7000", timeline: 2, lsn: 1000n },
        answers: true,
      },
      "lag_unknown",
    ],
    [
      "a new timeline that the standby has not noticed yet",
      standbyFacts({ replayDelayMs: 9e6 }),
      {
        position: { systemId: "7000", timeline: 2, lsn: 1000n },
        answers: true,
      },
      "",
    ],
    ["ahead of the primary's last reported end", standbyFacts({ replayDelayMs: undefined, replayLsn: 5000n }), at(1000n), ""],
  ])("%s", (_title, facts, primary, reason) => {
    expect(judge(facts, primary, undefined, limits)).toMatchObject({ usable: reason === "", reason, stale: false });
  });
});

describe("while the primary is away", () => {
  test.each<Case>([
    ["near the primary's last known end", standbyFacts({ replayDelayMs: 9e6, streaming: false }), at(1000n, away), ""],
    ["far from the primary's last known end", standbyFacts({ replayDelayMs: 9e6, streaming: false }), at(100n * MiB, away), "lag"],
    ["an unknown end, and everything received is replayed", standbyFacts({ replayDelayMs: 9e6, streaming: false }), unknown, ""],
    [
      "an unknown end, and nothing received since the start",
      standbyFacts({ replayDelayMs: undefined, receiveLsn: undefined, streaming: false }),
      unknown,
      "",
    ],
    ["an unknown end, and much received but not replayed", standbyFacts({ replayDelayMs: 9e6, receiveLsn: 100n * MiB }), unknown, "lag"],
    [
      "little received but not replayed: a usable replica stays usable",
      standbyFacts({ replayDelayMs: 9e6, receiveLsn: 2000n }),
      unknown,
      "",
    ],
    [
      "little received but not replayed: a lagging replica stays out of use",
      standbyFacts({ replayDelayMs: 9e6, receiveLsn: 2000n }),
      unknown,
      "lag",
      lagging,
    ],
  ])("%s", (_title, facts, primary, reason, before) => {
    expect(judge(facts, primary, before, limits)).toMatchObject({ usable: reason === "", reason, stale: true });
  });
});

describe("a logical replica", () => {
  test.each<Case>([
    ["near", subscriberFacts(), at(1000n), ""],
    ["far", subscriberFacts(), at(100n * MiB), "lag"],
    ["without a known position is not usable", subscriberFacts({ originLsn: undefined as never }), at(1000n), "origin_unknown"],
    ["is never judged by time", subscriberFacts({ replayDelayMs: 0 }), at(100n * MiB), "lag"],
    ["is not usable while the primary's end is unknown", subscriberFacts(), unknown, "origin_unknown"],
  ])("%s", (_title, facts, primary, reason) => {
    expect(judge(facts, primary, undefined, limits)).toMatchObject({ usable: reason === "", reason });
  });
});

test("the time limit can be doubled or ignored", () => {
  const late = standbyFacts({ replayDelayMs: 100_000 });
  const primary = at(100n * MiB);
  expect(judge(late, primary, undefined, limits).usable).toBe(false);
  expect(judge(late, primary, undefined, { ...limits, doubleReplicationLagTime: true }).usable).toBe(true);
  expect(judge(standbyFacts({ replayDelayMs: undefined }), primary, undefined, { ...limits, ignoreReplicationLagTime: true }).usable).toBe(
    true,
  );
});

test("a server that was asked only for its role is not judged by its log", () => {
  const facts = standbyFacts({ systemId: "", replayDelayMs: undefined, replayLsn: undefined });
  expect(judge(facts, unknown, undefined, limits)).toMatchObject({ usable: true, reason: "" });
});

test("the verdict contains the measured lag", () => {
  expect(judge(standbyFacts({ replayDelayMs: 5 }), at(3000n), undefined, limits)).toMatchObject({ lagBytes: 2000, lagMs: 5 });
});

describe("with the history of the primary's WAL", () => {
  type Response = [seconds: number, flushed: bigint, inserted?: bigint];
  const big = 100n * MiB + 8n;
  // biome-ignore format: a table
  test.each<[string, Response[], number, bigint, string]>([
    ["few bytes that are older than the limit", [[0, 1000n], [2, 1008n], [63, 1008n]], 63, 1000n, "lag"],
    ["few bytes at the limit", [[0, 1000n], [2, 1008n], [62, 1008n]], 62, 1000n, ""],
    ["many young bytes after an idle hour", [[0, 1000n], [3600, big], [3602, big]], 3602, 1000n, ""],
    ["WAL that is not flushed", [[0, 1000n, big], [3600, 1000n, big]], 3600, 1000n, ""],
    ["a record that is only partly flushed", [[0, 1000n], [2, 8192n, 8300n], [99, 8192n, 8300n]], 99, 1000n, ""],
    ["a bulk load that always ends inside a record", [[0, 1000n], [2, 8192n, big], [4, 16384n, big], [99, 24576n, big]], 99, 1000n, "lag"],
    ["a segment switch", [[0, 1000n], [2, MiB, MiB + 40n], [99, MiB, MiB + 40n]], 99, 1000n, "lag"],
    ["a primary that has not responded for an hour", [[0, 1000n], [2, big], [30, big]], 3600, 1000n, ""],
    ["few bytes of unknown age", [[0, 1008n]], 0, 1000n, ""],
    ["many bytes of unknown age", [[0, big]], 0, 1000n, "lag"],
    ["few bytes of unknown age that stay missing", [[0, 1008n], [61, 1008n]], 61, 1000n, "lag"],
    ["WAL that a failover has lost", [[0, 1000n], [2, 5000n], [9, 2000n], [99, 2000n]], 99, 2000n, ""],
  ])("%s", (_title, responses, seconds, replayLsn, reason) => {
    const history = new WalHistory();
    for (const [at, lsn, inserted = lsn] of responses) history.record({ systemId: "7000", timeline: 1, lsn }, inserted, at * 1000);
    const facts = standbyFacts({ replayLsn, replayDelayMs: 9e6, checkedAtMs: seconds * 1000 });
    expect(judge(facts, at(big, { history }), undefined, limits)).toMatchObject({ usable: reason === "", reason });
  });

  test("time also decides for a streaming standby that has replayed no transaction", () => {
    const history = new WalHistory();
    for (const lsn of [1000n, big]) history.record({ systemId: "7000", timeline: 1, lsn }, lsn, 0);
    const usable = (streaming: boolean) =>
      judge(standbyFacts({ replayDelayMs: undefined, streaming }), at(big, { history }), undefined, limits).usable;
    expect([usable(true), usable(false)]).toEqual([true, false]);
  });

  test("a long history keeps its oldest and its recent samples", () => {
    const history = new WalHistory();
    for (let i = 0; i <= 20_000; i++) history.record({ systemId: "7000", timeline: 1, lsn: BigInt(i + 1) }, 0n, i);
    expect([history.lagOf(0n, 20_000)?.ms, history.lagOf(19_000n, 20_000)?.ms]).toEqual([20_000, 1000]);
  });
});
