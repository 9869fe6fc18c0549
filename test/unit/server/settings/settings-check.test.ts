import { expect, test } from "vitest";
import { CodedError, neverAborted, systemRandom } from "../../../../src/base/index.ts";
import type { DigestSettingsResponse__Output } from "../../../../src/proto/gen/gitaly_gossip/v1/DigestSettingsResponse.ts";
import type { Settings } from "../../../../src/server/settings/access-settings.ts";
import { SettingsCheck, type SettingsCheckDeps } from "../../../../src/server/settings/settings-check.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { fakeMember } from "../../../support/grpc/services-fixture.ts";

type Peer = () => Promise<unknown>;
const value = (used: string) => ({ used, accepted: [used] });
const own = { secret: value("weak") };

function node(settings: Settings, peers: Record<string, Peer> = {}, change: Partial<SettingsCheckDeps> = {}) {
  const members = [fakeMember("self"), fakeMember("dead", { status: "failed" }), ...Object.keys(peers).map((name) => fakeMember(name))];
  return new SettingsCheck({
    ...{ clock: new SimClock(), random: systemRandom, view: () => ({ self: "self", members }) },
    readSettings: async () => settings,
    readStoreSecret: async () => "of the store",
    fetchDigests: async ({ name }) => (await peers[name]?.()) as DigestSettingsResponse__Output,
    ...change,
  });
}

function peer(settings: Settings, change: Partial<SettingsCheckDeps> = {}): Peer {
  return () => node(settings, {}, change).digest(neverAborted);
}

const failing =
  (code: CodedError["code"], message = "") =>
  () =>
    Promise.reject(new CodedError(code, message));

async function lineOf(check: SettingsCheck): Promise<string> {
  return (await check.compare(neverAborted)).map(({ ok, note, message }) => `${ok ? (note ? "note" : "ok") : "FAIL"} ${message}`).join();
}

test.each<[string, Peer, RegExp]>([
  ["the same value", peer(own), /^ok $/],
  ["only a setting that this version does not know", peer({ newer: value("x") }), /^ok $/],
  ["an older release", failing("not_built_yet"), /^ok not compared with n2: an older release$/],
  ["another value", peer({ secret: value("other") }), /^FAIL secret differs on n2;/],
  ["a second slot", peer({ secret: { used: "weak", accepted: ["weak", "next"] } }), /^note secret differs on n2.*rotation in progress$/],
  ["another token", failing("permission_denied", "permission denied: wrong hmac signature"), /^FAIL auth.token .* refused by n2;/],
  ["a token, unlike this node", failing("unauthenticated"), /^FAIL auth.token .* refused by n2;/],
  ["another time", failing("permission_denied", "permission denied: token has expired"), /^FAIL auth.token .* clocks$/],
  ["no listener", failing("node_unavailable"), /^note not compared with n2/],
  ["another store secret", peer(own, { readStoreSecret: async () => "new" }), /^note not compared with n2: .*url-secret/],
])("a member with %s", async (_what, n2, expected) => {
  expect(await lineOf(node(own, { n2, n3: peer(own) }))).toMatch(expected);
});

test("a node without a live peer has no check, and one without its store a note", async () => {
  const change = { readStoreSecret: failing("store_unavailable", "down") };
  expect(await lineOf(node(own, {}, change))).toBe("");
  expect(await lineOf(node(own, { n2: peer(own) }, change))).toMatch(/^note not compared, because .*: down$/);
});

test("no digest recurs, so a caller cannot compare two responses", async () => {
  const check = node(own);
  const [first, second] = [await check.digest(neverAborted), await check.digest(neverAborted)];
  expect(first.settings?.[0]?.used).toHaveLength(16);
  expect(first.settings?.[0]?.used).not.toEqual(second.settings?.[0]?.used);
});

test("callers share a comparison, which a silent member delays by 3 seconds and does not hide", async () => {
  const clock = new SimClock();
  let calls = 0;
  const silent = () => {
    calls++;
    return new Promise(() => {});
  };
  const check = node(own, { n2: silent, n3: peer({ secret: value("other") }) }, { clock });
  const lines = Promise.all([lineOf(check), lineOf(check)]);
  await clock.advance(3000);
  const all = [...(await lines), await lineOf(check)];
  expect(all).toEqual(Array(3).fill(expect.stringMatching(/^FAIL secret differs on n3;.* \| not compared with n2/)));
  expect(calls).toBe(1);
  await clock.advance(50);
  void lineOf(check);
  await clock.advance(3000);
  expect(calls).toBe(2);
});
