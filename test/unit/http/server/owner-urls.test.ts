import { describe, expect, test } from "vitest";
import { defaultPlacement } from "../../../../src/base/index.ts";
import { remoteOwners } from "../../../../src/http/server/owner-urls.ts";
import { memberInfo, memberView } from "../../../support/cluster/member-view.ts";

const request = {
  name: { storageName: "default", relativePath: "group/a b.git" },
  redirected: false,
  kind: "read",
  placement: defaultPlacement,
  mayMove: false,
} as const;
const b = memberInfo("b", { httpUrl: "http://10.0.0.2:8076" });

describe("the nodes that should serve a request instead", () => {
  test("are the repository's owners", () => {
    expect(remoteOwners(memberView("a", [memberInfo("a"), b], ["b"]), request)).toEqual([{ name: "b", baseUrl: "http://10.0.0.2:8076/" }]);
  });

  test("are none for an owner, for a request that was redirected, and without owners", () => {
    expect(remoteOwners(memberView("b", [memberInfo("a"), b], ["b"]), request)).toEqual([]);
    expect(remoteOwners(memberView("a", [memberInfo("a"), b], ["b"]), { ...request, redirected: true })).toEqual([]);
    expect(remoteOwners(memberView("a", [memberInfo("a")], []), request)).toEqual([]);
  });

  test.each(["suspect", "failed", "left", "draining", "alive"] as const)("do not include an owner that is %s", (status) => {
    expect(remoteOwners(memberView("a", [memberInfo("a"), memberInfo("b", { status })], ["b"]), request)).toEqual([]);
  });

  test("are those that are ready where another one is suspect", () => {
    const members = [memberInfo("a"), memberInfo("b", { status: "suspect" }), memberInfo("c", { httpUrl: "http://c:1/" })];
    expect(remoteOwners(memberView("a", members, ["b", "c"], 2), request)).toEqual([{ name: "c", baseUrl: "http://c:1/" }]);
  });

  test.each(["", "nonsense", "javascript:alert(1)", "file:///etc", "http://user:pw@b", "http://b/?x=1", "http://b/#x", "grpc://b:1"])(
    "do not include one with the announced URL %j",
    (httpUrl) => {
      expect(remoteOwners(memberView("a", [memberInfo("a"), memberInfo("b", { httpUrl })], ["b"]), request)).toEqual([]);
    },
  );
});
