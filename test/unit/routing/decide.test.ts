import { expect, test } from "vitest";
import { defaultPlacement, systemClock, systemRandom } from "../../../src/base/index.ts";
import { Ring } from "../../../src/ring/index.ts";
import {
  decide,
  type Intent,
  type MemberInfo,
  type MemberStatus,
  type MemberView,
  ReadSpread,
  ringKey,
} from "../../../src/routing/index.ts";
import { memberInfo } from "../../support/cluster/member-view.ts";

const repository = { storageName: "default", relativePath: "group/app.git" };
const read: Intent = { kind: "read", aware: true, hops: 0, placement: defaultPlacement };
const serve = { unawareClients: "serve" } as const;

function view(self: string, statuses: Record<string, MemberStatus>, replicas = 1): MemberView {
  const members = Object.entries(statuses).map(([name, status]) => memberInfo(name, { status }));
  const sites = members.filter(({ status }) => status === "ready" || status === "suspect");
  return { self, members, ring: new Ring(sites, { replicas }) };
}

const five: Record<string, MemberStatus> = { n1: "ready", n2: "ready", n3: "ready", n4: "ready", n5: "ready" };
const ownersOf = (v: MemberView, k?: number) => v.ring.owners(ringKey("default", "group/app.git"), k).map(({ name }) => name);

test("every node sends a call to the same owner, and the owner serves it", () => {
  const [owner] = ownersOf(view("n1", five)) as [string];
  for (const self of Object.keys(five)) {
    const decision = decide(view(self, five), repository, read, serve);
    if (self === owner) expect(decision).toEqual({ kind: "local" });
    else expect(decision).toMatchObject({ kind: "redirect", owners: [{ name: owner }], fingerprint: view(self, five).ring.fingerprint });
  }
});

test("each of the k owners serves the call", () => {
  const owners = ownersOf(view("n1", five, 3));
  for (const self of owners) expect(decide(view(self, five, 3), repository, { ...read, kind: "write" }, serve)).toEqual({ kind: "local" });
});

test("a call can set its own number of owners", () => {
  const owners = ownersOf(view("n1", five), 5);
  expect(decide(view(owners[4] as string, five), repository, { ...read, placement: { ...defaultPlacement, replicas: 5 } }, serve)).toEqual({
    kind: "local",
  });
  expect(decide(view(owners[4] as string, five), repository, read, serve)).toMatchObject({ kind: "redirect" });
});

test("a call that was redirected twice is served, even if other nodes own the repository", () => {
  const [owner] = ownersOf(view("n1", five)) as [string];
  const other = Object.keys(five).find((name) => name !== owner) as string;
  expect(decide(view(other, five), repository, { ...read, hops: 1 }, serve)).toMatchObject({ kind: "redirect" });
  expect(decide(view(other, five), repository, { ...read, hops: 2 }, serve)).toEqual({ kind: "local" });
});

test("suspect owners are listed last", () => {
  const owners = ownersOf(view("n1", five, 3));
  const outsider = Object.keys(five).find((name) => !owners.includes(name)) as string;
  const decision = decide(view(outsider, { ...five, [owners[0] as string]: "suspect" }, 3), repository, read, serve);
  expect(decision).toMatchObject({ kind: "redirect", owners: [{ name: owners[1] }, { name: owners[2] }, { name: owners[0] }] });
});

test("a call is served where it lands if every owner is suspect, also for clients that would be refused", () => {
  const owners = ownersOf(view("n1", five, 2));
  const outsider = Object.keys(five).find((name) => !owners.includes(name)) as string;
  const suspects = { ...five, ...Object.fromEntries(owners.map((name) => [name, "suspect" as const])) };
  expect(decide(view(outsider, suspects, 2), repository, read, serve)).toEqual({ kind: "local" });
  expect(decide(view(outsider, suspects, 2), repository, { ...read, aware: false }, { unawareClients: "refuse" })).toEqual({
    kind: "local",
  });
});

test("a client that does not follow redirects is served, unless the node is configured to refuse it", () => {
  const [owner] = ownersOf(view("n1", five)) as [string];
  const other = view(Object.keys(five).find((name) => name !== owner) as string, five);
  expect(decide(other, repository, { ...read, aware: false }, serve)).toEqual({ kind: "local" });
  expect(decide(other, repository, { ...read, aware: false }, { unawareClients: "refuse" })).toMatchObject({
    kind: "refuse",
    owners: [{ name: owner }],
  });
});

test("a draining node without other sites serves the call", () => {
  expect(decide(view("n1", { n1: "draining" }), repository, read, serve)).toEqual({ kind: "local" });
});

test("a draining node redirects to the remaining sites", () => {
  expect(decide(view("n1", { n1: "draining", n2: "ready" }), repository, read, serve)).toMatchObject({
    kind: "redirect",
    owners: [{ name: "n2" }],
  });
});

test("a draining node serves redirected calls and clients that do not follow redirects", () => {
  const draining = view("n1", { n1: "draining", n2: "ready" });
  expect(decide(draining, repository, { ...read, hops: 1 }, serve)).toEqual({ kind: "local" });
  expect(decide(draining, repository, { ...read, aware: false }, serve)).toEqual({ kind: "local" });
});

test("when a fourth node joins, about a quarter of the repositories move, all of them to the new node", () => {
  const three = { n1: "ready", n2: "ready", n3: "ready" } as const;
  const before = view("n1", three);
  const after = view("n1", { ...three, n4: "ready" });
  const paths = Array.from({ length: 1000 }, (_, i) => `group/repo-${i}.git`);
  const moved = paths.filter(
    (path) => before.ring.owners(ringKey("default", path))[0]?.name !== after.ring.owners(ringKey("default", path))[0]?.name,
  );
  expect(moved.length).toBeGreaterThan(195);
  expect(moved.length).toBeLessThan(305);
  for (const path of moved) expect(after.ring.owners(ringKey("default", path))[0]?.name).toBe("n4");
});

/** Sends the read to the owner with this name. */
const to = (name: string) => ({
  order: (owners: readonly MemberInfo[]) => [...owners].sort((a, b) => Number(b.name === name) - Number(a.name === name)),
});

test("reads go to the owner that the spread chooses, writes to the first", () => {
  const owners = ownersOf(view("n1", five, 3));
  const outsider = view(Object.keys(five).find((name) => !owners.includes(name)) as string, five, 3);
  const [first, second, third] = owners as [string, string, string];
  const spread = to(third);
  expect(decide(outsider, repository, read, serve, spread)).toMatchObject({ owners: [{ name: third }, { name: first }, { name: second }] });
  const write = { ...read, kind: "write" } as const;
  expect(decide(outsider, repository, write, serve, spread)).toMatchObject({ owners: owners.map((name) => ({ name })), order: owners });
});

test("under heat, an owner gives reads to the others until the client knows them all; calls never go round", () => {
  const hot = { ...defaultPlacement, hotReplicas: 3 };
  const owners = ownersOf(view("n1", five), 3);
  const [first, second, third] = owners as [string, string, string];
  const self = view(first, five);
  const ask = (intent: Partial<Intent>, name = second) => decide(self, repository, { ...read, placement: hot, ...intent }, serve, to(name));
  expect(ask({})).toMatchObject({ kind: "redirect", owners: [{ name: second }, { name: third }], order: owners });
  expect(ask({ knownOwners: 2 }, first)).toMatchObject({ kind: "redirect" });
  for (const stays of [{ knownOwners: 3 }, { hops: 1 }, { aware: false }, { kind: "write" }, { placement: defaultPlacement }] as const) {
    expect(ask(stays)).toEqual({ kind: "local" });
  }
  expect(ask({}, first)).toEqual({ kind: "local" });
  // An operator's own number of owners is no heat: what arrives at an owner stays there, unless the client wants to know them all.
  const placement = { ...defaultPlacement, replicas: 3, hotReplicas: 3 };
  expect(ask({ placement })).toEqual({ kind: "local" });
  expect(ask({ placement, knownOwners: 1 })).toMatchObject({ kind: "redirect" });
  expect(ask({ placement, knownOwners: 3 })).toEqual({ kind: "local" });
});

test("a node does not send calls to itself by the name that it had before", () => {
  const [owner] = ownersOf(view("n1", five)) as [string];
  const self = Object.keys(five).find((name) => name !== owner) as string;
  const now = view(self, five);
  const at = (grpcAddress: string, ...names: string[]) =>
    now.members.map((member) => (names.includes(member.name) ? { ...member, grpcAddress } : member));
  expect(decide({ ...now, members: at("10.0.0.1:8075", owner, self) }, repository, read, serve)).toEqual({ kind: "local" });
  expect(decide({ ...now, members: at("10.0.0.1:8075", owner) }, repository, read, serve)).toMatchObject({ kind: "redirect" });
});

test("after a crash, reads go to the surviving owner before the one that has moved up", () => {
  const before = view("n1", five, 2);
  const [crashed, survivor, successor, self] = ownersOf(before, 5) as [string, string, string, string];
  const after = view(self, { ...five, [crashed]: "failed" }, 2);
  const spread = new ReadSpread({ clock: systemClock, random: systemRandom });
  const chosen = (v: MemberView) => {
    const decisions = Array.from({ length: 10 }, () => decide(v, repository, read, serve, spread));
    return new Set(decisions.map((decision) => decision.kind === "redirect" && decision.owners.map(({ name }) => name).join()));
  };
  expect(chosen({ ...after, earlierRing: before.ring })).toEqual(new Set([`${survivor},${successor}`]));
  expect(chosen(after)).toContain(`${successor},${survivor}`);
});
