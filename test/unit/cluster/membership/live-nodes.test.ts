import { expect, test } from "vitest";
import { liveNodes } from "../../../../src/cluster/membership/live-nodes.ts";
import { memberInfo, memberView } from "../../../support/cluster/member-view.ts";

test("live nodes are counted, always including this one and never including members of other software", () => {
  expect(liveNodes(memberView("a", [], []))).toBe(1);
  const members = [
    memberInfo("a"),
    memberInfo("b", { status: "warming" }),
    memberInfo("c", { status: "draining" }),
    memberInfo("d", { status: "suspect" }),
    memberInfo("e", { status: "failed" }),
    memberInfo("f", { status: "left" }),
    memberInfo("g", { status: "alive", grpcAddress: "" }),
    memberInfo("h", { status: "suspect", grpcAddress: "" }),
    // A newer node in a state that this version does not know.
    memberInfo("i", { status: "alive" }),
  ];
  expect(liveNodes(memberView("a", members, ["a"]))).toBe(5);
});

test("the nodes of a view are counted once", () => {
  let looks = 0;
  const member = {
    ...memberInfo("b"),
    get status() {
      looks++;
      return "ready" as const;
    },
  };
  const view = memberView("a", [memberInfo("a"), member], ["a"]);
  expect([liveNodes(view), liveNodes(view), liveNodes(view), looks]).toEqual([2, 2, 2, 1]);
  expect([liveNodes({ ...view, members: [] }), liveNodes({ ...view }), looks]).toEqual([1, 2, 2]);
});
