import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { ServerFacts } from "../../../../src/db/hosts/server-facts.ts";
import { type Candidate, decideTopology, type Topology } from "../../../../src/db/hosts/topology.ts";
import { primaryFacts, standbyFacts, subscriberFacts } from "../../../support/db/server-facts.ts";

const server = (name: string, facts: ServerFacts | undefined, given: Partial<Candidate> = {}): Candidate => ({
  name,
  hint: name === "a" ? "primary" : "replica",
  verdict: undefined,
  mayWrite: true,
  facts,
  ...given,
});

const start = { identity: undefined, primary: "a" };
const known = { identity: { systemId: "7000", timeline: 1 }, primary: "a" };
const reasons = (topology: Topology) => Object.fromEntries([...topology.roles].map(([name, { role, reason }]) => [name, reason || role]));

describe("at the start", () => {
  test("the configured primary is verified, and its log is remembered", () => {
    const decided = decideTopology([server("a", primaryFacts()), server("b", standbyFacts())], start);
    expect(decided).toMatchObject({ primary: "a", verified: true, identity: { systemId: "7000", timeline: 1 }, conflict: [] });
    expect(reasons(decided)).toEqual({ a: "primary", b: "replica" });
  });

  test("a configured primary that does not answer stays primary, unverified", () => {
    expect(decideTopology([server("a", undefined), server("b", standbyFacts())], start)).toMatchObject({ primary: "a", verified: false });
  });

  test("a promoted replica becomes the primary if another standby shares its log", () => {
    const promoted = primaryFacts({ timeline: 2 });
    const decided = decideTopology([server("a", undefined), server("b", promoted), server("c", standbyFacts())], start);
    expect(decided).toMatchObject({ primary: "b", verified: true });
  });

  test("a writable replica that no other server confirms receives no writes", () => {
    const decided = decideTopology([server("a", undefined), server("b", primaryFacts({ timeline: 2 }))], start);
    expect(decided).toMatchObject({ primary: "a", verified: false });
    expect(reasons(decided)).toMatchObject({ b: "not_verified" });
  });

  test("a configured primary that has fallen behind a promoted replica receives no writes", () => {
    const decided = decideTopology([server("a", primaryFacts()), server("b", primaryFacts({ timeline: 2 }))], start);
    expect(decided).toMatchObject({ primary: "b", verified: true, conflict: [] });
    expect(reasons(decided)).toMatchObject({ a: "old_timeline" });
  });

  test("a logical replica with its own standby is not a primary", () => {
    const list = [server("a", undefined), server("b", subscriberFacts()), server("c", standbyFacts({ systemId: "8000" }))];
    expect(decideTopology(list, start)).toMatchObject({ primary: "a", verified: false });
  });

  test("servers without hints have the roles that they report", () => {
    const list = [server("x", standbyFacts(), { hint: undefined }), server("y", primaryFacts(), { hint: undefined })];
    expect(decideTopology(list, { identity: undefined, primary: undefined })).toMatchObject({ primary: "y", verified: true });
  });

  test("a configured primary in recovery is a replica, and there is no primary", () => {
    const decided = decideTopology([server("a", standbyFacts()), server("b", standbyFacts())], start);
    expect(decided.primary).toBeUndefined();
    expect(reasons(decided)).toEqual({ a: "replica", b: "replica" });
  });

  test("a server that was asked only for its role is believed", () => {
    const facts = primaryFacts({ systemId: "", timeline: 0, writeLsn: undefined });
    expect(decideTopology([server("a", facts)], start)).toMatchObject({ primary: "a", verified: true, identity: undefined });
  });
});

describe("a failover", () => {
  test("the promoted replica becomes primary, the old one a replica when it is back in recovery", () => {
    const during = decideTopology([server("a", undefined), server("b", primaryFacts({ timeline: 2 }))], known);
    expect(during).toMatchObject({ primary: "b", identity: { timeline: 2 } });
    const after = decideTopology([server("a", standbyFacts({ timeline: 2 })), server("b", primaryFacts({ timeline: 2 }))], during);
    expect(reasons(after)).toEqual({ a: "replica", b: "primary" });
  });

  test("a primary that stops answering stays until another one is found", () => {
    expect(decideTopology([server("a", undefined), server("b", standbyFacts())], known)).toMatchObject({ primary: "a", verified: false });
  });

  test("an old primary that accepts writes again does not become the primary", () => {
    const list = [server("a", primaryFacts()), server("b", primaryFacts({ timeline: 2, startedAt: "b" }))];
    const decided = decideTopology(list, known);
    expect(decided).toMatchObject({ primary: "b", conflict: [] });
    expect(reasons(decided)).toMatchObject({ a: "old_timeline" });
    // Not even if the new one is out of reach.
    const later = decideTopology([server("a", primaryFacts()), server("b", undefined)], decided);
    expect(later.primary).toBe("b");
    expect(decideTopology([server("a", primaryFacts())], later).primary).toBeUndefined();
  });

  test("of two servers that accept writes on one timeline neither is the primary, whichever was before", () => {
    const list = [server("a", primaryFacts({ startedAt: "1" })), server("b", primaryFacts({ startedAt: "2" }))];
    const decided = decideTopology(list, known);
    expect(decided).toMatchObject({ primary: undefined, conflict: ["a", "b"] });
    expect(reasons(decided)).toEqual({ a: "second_primary", b: "second_primary" });
  });

  test("a server that has left recovery and is read-only is not a primary", () => {
    const decided = decideTopology([server("a", undefined), server("b", primaryFacts({ timeline: 2, readOnly: true }))], known);
    expect(decided.primary).toBe("a");
    expect(reasons(decided)).toMatchObject({ b: "replica" });
  });

  test("a server that is being promoted serves reads while the primary has just missed a check, and not while it answers", () => {
    const promoted = server("b", primaryFacts({ timeline: 2, readOnly: true }));
    expect(reasons(decideTopology([{ ...server("a", primaryFacts()), missed: true }, promoted], known))).toEqual({
      a: "primary",
      b: "replica",
    });
    expect(reasons(decideTopology([server("a", primaryFacts()), promoted], known))).toEqual({ a: "primary", b: "demoted" });
  });

  test("a demoted primary loses its role by its own answer", () => {
    const decided = decideTopology([server("a", primaryFacts({ readOnly: true })), server("b", standbyFacts())], known);
    expect(decided.primary).toBeUndefined();
    expect(reasons(decided)).toEqual({ a: "replica", b: "replica" });
  });

  test("a demoted primary serves nothing once there is a new one", () => {
    const list = [server("a", primaryFacts({ readOnly: true })), server("b", primaryFacts({ timeline: 2 }))];
    expect(reasons(decideTopology(list, known))).toEqual({ a: "demoted", b: "primary" });
  });

  test("one server under two names is no conflict, and can serve reads under the other name", () => {
    const facts = primaryFacts({ startedAt: "same" });
    const decided = decideTopology([server("a", facts), server("b", facts)], known);
    expect(decided).toMatchObject({ primary: "a", conflict: [] });
    expect(reasons(decided)).toEqual({ a: "primary", b: "replica" });
  });
});

describe("foreign servers", () => {
  test("a server of another system is neither primary nor replica", () => {
    const list = [server("a", undefined), server("b", primaryFacts({ systemId: "9" })), server("c", standbyFacts({ systemId: "9" }))];
    const decided = decideTopology(list, known);
    expect(decided.primary).toBe("a");
    expect(reasons(decided)).toMatchObject({ b: "foreign_system", c: "foreign_system" });
  });

  test("a logical replica is a replica, although it accepts writes", () => {
    expect(reasons(decideTopology([server("a", primaryFacts()), server("b", subscriberFacts())], known))).toMatchObject({ b: "replica" });
    const alone = decideTopology([server("a", undefined), server("b", subscriberFacts())], start);
    expect(alone).toMatchObject({ primary: "a", verified: false });
  });

  test("a server that only serves reads never receives writes", () => {
    const one = server("a", primaryFacts(), { mayWrite: false });
    expect(decideTopology([one], { identity: undefined, primary: undefined }).primary).toBeUndefined();
  });
});

describe("a source that controls failovers", () => {
  const says = (name: string, facts: ServerFacts | undefined, verdict: Candidate["verdict"]) => server(name, facts, { verdict });

  test("its primary is the only possible one", () => {
    const list = [says("a", primaryFacts({ startedAt: "1" }), "replica"), says("b", primaryFacts({ startedAt: "2" }), "primary")];
    const decided = decideTopology(list, known);
    expect(decided).toMatchObject({ primary: "b", conflict: [] });
    expect(reasons(decided)).toMatchObject({ a: "not_confirmed" });
  });

  test("an isolated old primary receives no writes while the named one is out of reach", () => {
    const decided = decideTopology([says("a", primaryFacts(), "replica"), says("b", undefined, "primary")], known);
    expect(decided.primary).toBeUndefined();
  });

  test("an old primary that does not answer loses its role when another one is named", () => {
    expect(decideTopology([says("a", undefined, "replica"), says("b", standbyFacts(), "primary")], known).primary).toBeUndefined();
  });

  test("between two states, the present primary keeps its role", () => {
    expect(decideTopology([says("a", primaryFacts(), undefined), says("b", standbyFacts(), "replica")], known).primary).toBe("a");
  });

  test("between two states, a promotion counts if the timeline proves it", () => {
    const list = [says("a", undefined, undefined), says("b", primaryFacts({ timeline: 2 }), "replica")];
    expect(decideTopology(list, known).primary).toBe("b");
  });

  test("a named primary that is in recovery is not the primary", () => {
    expect(decideTopology([says("a", standbyFacts(), "primary"), says("b", standbyFacts(), "replica")], known).primary).toBeUndefined();
  });
});

test("whatever servers report over time, the primary always accepts writes and is never on an older timeline or another log", () => {
  const facts = fc.option(
    fc.record({
      inRecovery: fc.boolean(),
      readOnly: fc.boolean(),
      systemId: fc.constantFrom("7000", "7000", "7000", "9"),
      timeline: fc.integer({ min: 1, max: 4 }),
      startedAt: fc.constantFrom("1", "2", "3"),
      subscriber: fc.boolean(),
    }),
    { nil: undefined },
  );
  const candidate = (name: string) =>
    fc.record({
      name: fc.constant(name),
      hint: fc.constantFrom(undefined, "primary" as const, "replica" as const),
      verdict: fc.constantFrom(undefined, undefined, "primary" as const, "replica" as const),
      mayWrite: fc.boolean(),
      facts: facts.map((given) => given && primaryFacts(given)),
    });
  const rounds = fc.array(fc.tuple(candidate("a"), candidate("b"), candidate("c")), { minLength: 1, maxLength: 6 });
  fc.assert(
    fc.property(rounds, (list) => {
      let state: Pick<Topology, "identity" | "primary"> = { identity: undefined, primary: "a" };
      for (const candidates of list) {
        const decided = decideTopology(candidates, state);
        const primary = candidates.find(({ name }) => name === decided.primary);
        expect([...decided.roles.values()].filter(({ role }) => role === "primary")).toHaveLength(decided.primary === undefined ? 0 : 1);
        if (decided.conflict.length > 0) expect(decided).toMatchObject({ primary: undefined, verified: false });
        if (state.identity) expect(decided.identity?.systemId).toBe(state.identity.systemId);
        expect(decided.identity?.timeline ?? 0).toBeGreaterThanOrEqual(state.identity?.timeline ?? 0);
        if (decided.verified) {
          expect(primary).toMatchObject({ mayWrite: true, facts: { inRecovery: false, readOnly: false } });
          expect(primary?.facts).toMatchObject({ ...decided.identity });
          if (candidates.some(({ verdict }) => verdict === "primary")) expect(primary?.verdict).toBe("primary");
        } else if (primary) {
          expect(primary).toMatchObject({ name: state.primary, mayWrite: true, facts: undefined });
        }
        state = decided;
      }
    }),
    { numRuns: 500, seed: 11 },
  );
});

test("the primary's URL takes over from another login on the same server", () => {
  const shared = { verdict: undefined, mayWrite: true, facts: primaryFacts() };
  const logins = [
    { ...shared, name: "rw", login: "rw", hint: "primary" },
    { ...shared, name: "ro", login: "ro", hint: "replica" },
  ] as const;
  expect(decideTopology(logins, { identity: { systemId: "7000", timeline: 1 }, primary: "ro" }).primary).toBe("rw");
});
