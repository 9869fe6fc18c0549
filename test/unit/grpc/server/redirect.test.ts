import { expect, test } from "vitest";
import { CodedError, defaultPlacement, type Placement, systemClock } from "../../../../src/base/index.ts";
import { RedirectStatus } from "../../../../src/grpc/server/errors.ts";
import { admission } from "../../../../src/grpc/server/interceptors/admission.ts";
import { redirect } from "../../../../src/grpc/server/redirect.ts";
import type { ServerCall } from "../../../../src/grpc/server/server-call.ts";
import { noMetrics } from "../../../../src/observability/index.ts";
import { CallLimits, noCallLimits } from "../../../../src/policy/limits/index.ts";
import { methodRoute } from "../../../../src/proto/index.ts";
import { Ring } from "../../../../src/ring/index.ts";
import type { MemberInfo, MemberView } from "../../../../src/routing/index.ts";
import { memberOf } from "../../../support/grpc/rpc-nodes.ts";
import { testPipeline } from "../../../support/policy/test-pipeline.ts";

const repository = { storageName: "default", relativePath: "a.git" };

const admissionDeps = {
  pipeline: testPipeline({ limits: new CallLimits(noCallLimits, { clock: systemClock, metrics: noMetrics }) }),
  storageNames: ["default"],
  admitSshUser: async (user: string, address: string) => ({ user, address }),
  permitsOf: () => () => undefined,
};

function callOf(
  metadata: Record<string, string>,
  first: object | undefined = { repository },
  method = "gitaly.RefService/ListRefs",
): ServerCall {
  return {
    method: { name: method, service: "", shortName: "", type: "server_stream", route: methodRoute(method) },
    metadata,
    peer: "",
    signal: new AbortController().signal,
    first: async () => first,
    header: {},
    trailer: {},
    repository: undefined,
    correlationId: "",
    maxStalenessMs: undefined,
    received: 0,
    sent: 0,
  };
}

function viewOf(owners: string[], members: MemberInfo[]): MemberView {
  return {
    self: "n1",
    members,
    ring: new Ring(
      owners.map((name) => ({ name, weight: 1 })),
      { replicas: owners.length },
    ),
  };
}

async function outcome(call: ServerCall, view: MemberView, unawareClients: "serve" | "refuse" = "serve", own: Partial<Placement> = {}) {
  const router = redirect(
    { unawareClients },
    {
      view: () => view,
      placementOf: () => ({ ...defaultPlacement, ...own }),
      metrics: noMetrics,
      relayToOwners: async () => false,
    },
  );
  try {
    let served = false;
    const step = admission({ ...admissionDeps, router })(call.method, async () => {
      served = true;
    });
    await step(call);
    return served ? "served" : "lost";
  } catch (error) {
    if (error instanceof RedirectStatus) return error.redirect.owners?.map(({ node, address }) => `${node} ${address}`);
    return CodedError.is(error) ? `${error.code}: ${error.message}` : error;
  }
}

const n2 = memberOf("n2", "10.0.0.2:8075");
const n3 = { ...memberOf("n3", "10.0.0.3:8075"), grpcTls: true };
const follow = { "gitaly-redirect": "follow" };

test("only callers that follow redirects are redirected, and only a few times", async () => {
  const view = viewOf(["n2"], [memberOf("n1", "10.0.0.1:8075"), n2]);
  expect(await outcome(callOf(follow), view)).toEqual(["n2 grpc://10.0.0.2:8075"]);
  expect(await outcome(callOf({ ...follow, "gitaly-redirect-hops": "1" }), view)).toEqual(["n2 grpc://10.0.0.2:8075"]);
  expect(await outcome(callOf({ ...follow, "gitaly-redirect-hops": "2" }), view)).toBe("served");
  expect(await outcome(callOf({}), view)).toBe("served");
  expect(await outcome(callOf({}), view, "refuse")).toEqual(["n2 grpc://10.0.0.2:8075"]);
});

test("suspect owners come last, and members without an address are left out", async () => {
  const view = viewOf(["n2", "n3"], [{ ...n2, status: "suspect" }, n3]);
  expect(await outcome(callOf(follow), view)).toEqual(["n3 grpcs://10.0.0.3:8075", "n2 grpc://10.0.0.2:8075"]);
  expect(await outcome(callOf(follow), viewOf(["n4"], [memberOf("n4", "")]))).toBe("served");
});

test("the call's own k takes precedence over the repository's", async () => {
  const view = viewOf(["n2", "n3"], [n2, n3]);
  expect(await outcome(callOf(follow), view, "serve", { replicas: 1 })).toHaveLength(1);
  expect(await outcome(callOf({ ...follow, "gitaly-replicas": "2" }), view, "serve", { replicas: 1 })).toHaveLength(2);
  expect(await outcome(callOf({ ...follow, "gitaly-replicas": "0" }), view)).toMatch(/^invalid_argument: metadata gitaly-replicas/);
  expect(await outcome(callOf({ ...follow, "gitaly-redirect-hops": "1e9" }), view)).toMatch(
    /^invalid_argument: metadata gitaly-redirect-hops/,
  );
});

test("a read goes to the caller's zone if a node is there, else to the one that the operator prefers", async () => {
  const sites = ["n2", "n3", "n4", "n5"].map((name, i) => ({ name, weight: 1, zone: i < 2 ? "eu" : "us" }));
  const members = sites.map(({ name, zone }) => ({ ...memberOf(name, `${name}:1`), zone }));
  const view = { self: "n1", members, ring: new Ring(sites) };
  for (const [callers, preferred, expected] of [
    ["us", "eu", "us"],
    ["mars", "eu", "eu"],
    ["mars", "us", "us"],
  ] as const) {
    const found = await outcome(callOf({ ...follow, "gitaly-zone": callers }), view, "serve", { zone: preferred });
    const names = sites.filter(({ zone }) => zone === expected).map(({ name }) => `${name} grpc://${name}:1`);
    expect(names).toEqual(expect.arrayContaining(found as string[]));
  }
});

test("if a method needs a repository, a stream that ends before its first message is refused", async () => {
  const call = callOf(follow);
  const empty: ServerCall = { ...call, first: async () => undefined };
  expect(await outcome(empty, viewOf(["n2"], [n2]))).toBe("internal: EOF");
});

test("calls about the node are served where they arrive, without reading their messages", async () => {
  const call: ServerCall = {
    ...callOf(follow, undefined, "gitaly.ServerService/ServerInfo"),
    first: () => Promise.reject(new Error("not read")),
  };
  expect(await outcome(call, viewOf(["n2"], [n2]))).toBe("served");
});
