import { expect, test } from "vitest";
import { methodRoute, valueAt } from "../../../../src/proto/index.ts";

test("the proto options decide which node serves a method's calls", () => {
  const repository = ["repository"];
  expect(methodRoute("gitaly.RefService/ListRefs")).toEqual({ kind: "read", intercepted: false, target: repository });
  expect(methodRoute("gitaly.SmartHTTPService/PostReceivePack")).toEqual({ kind: "write", intercepted: false, target: repository });
  expect(methodRoute("gitaly.RepositoryService/RemoveRepository").kind).toBe("write");
  expect(methodRoute("gitaly.ServerService/ServerInfo")).toEqual({ kind: "read", intercepted: true, target: undefined });
  // The request names a repository, but asks the node for its own view.
  expect(methodRoute("gitaly_gossip.v1.ClusterService/Route")).toEqual({ kind: "read", intercepted: true, target: undefined });
  expect(methodRoute("grpc.health.v1.Health/Check").target).toBeUndefined();
  expect(() => methodRoute("gitaly.RefService/NoSuchMethod")).toThrow(TypeError);
});

test("valueAt finds a value in nested messages, or returns undefined", () => {
  expect(valueAt({ header: { repository: "r" } }, ["header", "repository"])).toBe("r");
  expect(valueAt({ header: null }, ["header", "repository"])).toBeUndefined();
  expect(valueAt({}, ["repository"])).toBeUndefined();
});
