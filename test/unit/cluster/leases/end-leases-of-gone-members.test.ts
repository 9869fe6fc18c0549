import { expect, test } from "vitest";
import { endLeasesOfGoneMembers, MemberViews } from "../../../../src/cluster/index.ts";
import type { MemberInfo } from "../../../../src/routing/index.ts";

/** The ids that are ended when the members b, c and d change from ready to "STATUS ID". */
function endedAfter(...changes: string[]): string[] {
  const views = new MemberViews("a");
  const publish = (others: string[]) => {
    const members = ["ready a", ...others].map((text, at) => {
      const [status, id] = text.split(" ");
      return { name: "abcd"[at], status, lease: { id, termMs: 3000 } } as MemberInfo;
    });
    views.publish({ ...views.current, members });
  };
  publish(["ready b", "ready c", "ready d"]);
  const ended: string[] = [];
  using _watch = endLeasesOfGoneMembers(views, ({ id }) => void ended.push(id));
  publish(changes);
  publish(changes);
  return ended;
}

test("the lease of a member that failed, left or restarted is ended once", () => {
  expect(endedAfter("failed b", "left c", "ready new")).toEqual(["b", "c", "d"]);
});

test("a suspect keeps its lease", () => {
  expect(endedAfter("suspect b", "draining c", "ready d")).toEqual([]);
});

test("an isolated node does not revoke the leases of the others", () => {
  expect(endedAfter("failed b", "suspect c", "suspect d")).toEqual([]);
});
