import { expect, test } from "vitest";
import { CodedError } from "../../../src/base/index.ts";
import { runFakeCli, StandingClock } from "../../support/cli/fake-cli.ts";
import { fakeConnect, fakeMember, fakeStatus } from "../../support/cli/fake-cluster.ts";

const members = [
  fakeMember("a", { zone: "eu", weight: 2 }),
  fakeMember("b", { loadPercent: 40 }),
  fakeMember("go", { status: "alive", grpcAddress: "", httpUrl: "", weight: 0, note: "owns nothing: not a Gitaly node" }),
  fakeMember("old", { status: "left" }),
];

/** `a` agrees, `b` never answers: its second passes as soon as it is asked. */
function cluster(clock: StandingClock) {
  return {
    cluster: {
      listMembers: async () => ({ members, ringFingerprint: "00000000000000aa" }),
      route: async () => ({
        owners: [
          { name: "b", grpcAddress: "b:8075", httpUrl: "http://b:8076", zone: "", weight: 1, siteHash: "00000000000000bb", cost: 0.25 },
          { name: "a", grpcAddress: "a:8075", httpUrl: "http://a:8076", zone: "eu", weight: 2, siteHash: "00000000000000cc", cost: 0.5 },
        ],
        ...{ replicas: 2, usualReplicas: 2, zone: "", zonePinned: false },
        ringFingerprint: "00000000000000aa",
        repositoryHash: "00000000000000dd",
      }),
    },
    statusAt: (address: string, signal: AbortSignal) => {
      if (address !== "grpc://b:8075") return Promise.resolve(fakeStatus("a"));
      setImmediate(() => clock.advance(1000));
      return new Promise<never>((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
    },
  };
}

test("members --json has the documented shape, with the fingerprint of each node that answers within a second", async () => {
  const clock = new StandingClock();
  const dialled: string[] = [];
  const { code, stdout } = await runFakeCli("members --json", { deps: { clock, connect: fakeConnect(cluster(clock), dialled) } });
  expect(code).toBe(0);
  const b = {
    name: "b",
    status: "ready",
    grpc: "b:8075",
    http: "http://b:8076",
    gossip: "b:7946",
    weight: 1,
    load_percent: 0,
    zone: "",
    version: "1.2.3",
    note: "",
  };
  expect(JSON.parse(stdout)).toEqual([
    { ...b, name: "a", grpc: "a:8075", http: "http://a:8076", gossip: "a:7946", weight: 2, zone: "eu", fingerprint: "00000000000000aa" },
    { ...b, load_percent: 40, fingerprint: null },
    {
      ...b,
      name: "go",
      status: "alive",
      grpc: "",
      http: "",
      gossip: "go:7946",
      weight: 0,
      fingerprint: null,
      note: "owns nothing: not a Gitaly node",
    },
    { ...b, name: "old", status: "left", grpc: "old:8075", http: "http://old:8076", gossip: "old:7946", fingerprint: null },
  ]);
  expect(dialled).toEqual(["grpc://127.0.0.1:8075", "grpc://a:8075", "grpc://b:8075"]);
});

test("members for people is a table", async () => {
  const clock = new StandingClock();
  const { stdout } = await runFakeCli("members", { deps: { clock, connect: fakeConnect(cluster(clock)) } });
  expect(stdout.split("\n").slice(0, 3)).toEqual([
    "NAME  STATUS  GRPC      HTTP             GOSSIP    WEIGHT  LOAD %  ZONE  VERSION  FINGERPRINT       NOTE",
    "a     ready   a:8075    http://a:8076    a:7946    2       0       eu    1.2.3    00000000000000aa  -",
    "b     ready   b:8075    http://b:8076    b:7946    1       40      -     1.2.3    -                 -",
  ]);
});

test("members --watch prints the members again whenever they change, also after the node was away", async () => {
  const clock = new StandingClock();
  const one = (status: string) => async () => ({ members: [fakeMember("a", { status })], ringFingerprint: "" });
  const away = async () => {
    throw new CodedError("node_unavailable", "cannot connect");
  };
  const answers = [one("warming"), one("warming"), one("ready"), away, away, one("ready")];
  let stop = () => {};
  const listMembers = async () => {
    const [answer, ...rest] = answers.splice(0);
    answers.push(...rest);
    if (rest.length === 0) stop();
    setImmediate(() => clock.advance(1000));
    return await (answer as ReturnType<typeof one>)();
  };
  const connect = fakeConnect({ cluster: { listMembers }, statusAt: async () => fakeStatus("a") });
  const onStart = (deliver: () => void) => {
    stop = deliver;
  };
  const { code, stdout, stderr } = await runFakeCli("members --watch", { deps: { clock, connect }, onStart });
  expect(code).toBe(0);
  expect(stdout.match(/warming|ready|\n\n/g)).toEqual(["warming", "\n\n", "ready", "\n\n", "ready"]);
  expect(stderr.match(/cannot connect/g)).toHaveLength(1);
});

test("route --json has the documented shape; members that have left have no view", async () => {
  const clock = new StandingClock();
  const { stdout } = await runFakeCli("route demo/app.git --json", { deps: { clock, connect: fakeConnect(cluster(clock)) } });
  expect(JSON.parse(stdout)).toEqual({
    repository: "demo/app.git",
    ...{ replicas: 2, usual_replicas: 2, zone: null, zone_pinned: false },
    owners: [
      { name: "b", grpc: "b:8075", http: "http://b:8076" },
      { name: "a", grpc: "a:8075", http: "http://a:8076" },
    ],
    fingerprint: "00000000000000aa",
    views: { a: "00000000000000aa", b: null, go: null },
  });
});

test("route says if a repository is hot, and where it is to be served", async () => {
  const clock = new StandingClock();
  const fake = cluster(clock);
  const hot = { ...(await fake.cluster.route()), usualReplicas: 1, zone: "eu", zonePinned: true };
  const connect = fakeConnect({ ...fake, cluster: { ...fake.cluster, route: async () => hot } });
  const { stdout } = await runFakeCli("route demo/app.git", { deps: { clock, connect } });
  expect(stdout).toContain("2 to own it");
  expect(stdout).toContain("hot repository; normally it has 1 owner\n");
  expect(stdout).toContain("its zone is eu, ");
  const json = await runFakeCli("route demo/app.git --json", { deps: { clock, connect } });
  expect(JSON.parse(json.stdout)).toMatchObject({ replicas: 2, usual_replicas: 1, zone: "eu", zone_pinned: true });
});

test("route for people shows what the order comes from, and says when nodes disagree", async () => {
  const clock = new StandingClock();
  const fake = cluster(clock);
  const agree = await runFakeCli("route demo/app.git", { deps: { clock, connect: fakeConnect(fake) } });
  expect(agree.stdout).toContain("b      b:8075  http://b:8076  -     1       00000000000000bb  0.25000000");
  expect(agree.stdout).toContain("b     no response");
  expect(agree.stdout).not.toContain("do not see the same ring");
  const statusAt = async (address: string) =>
    fakeStatus("x", { ringFingerprint: address.includes("b:") ? "00000000000000ff" : "00000000000000aa" });
  const differ = await runFakeCli("route demo/app.git", { deps: { connect: fakeConnect({ ...fake, statusAt }) } });
  expect(differ.stdout).toContain("the nodes do not see the same ring yet");
});
