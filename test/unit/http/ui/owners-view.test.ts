import { expect, test } from "vitest";
import type { RepositoryOwners } from "../../../../src/http/ui/index.ts";
import { ownerReasons } from "../../../../src/http/ui/node/owners-view.tsx";

const owner = { name: "a", httpUrl: "", zone: "", status: "ready", weight: 1, cost: 1, successor: "" };
const usual: RepositoryOwners = { owners: [owner], replicas: 1, usualReplicas: 1, zone: "", pinned: false };

test.each<[Partial<RepositoryOwners>, string[]]>([
  [{}, ["Replicas: 1."]],
  [{ replicas: 3, usualReplicas: 3 }, ["Replicas: 3; only 1 node available."]],
  [{ owners: [owner, owner], replicas: 2 }, ["Replicas: 2.", "Hot repository: normally served by 1 node."]],
  [{ zone: "eu" }, ["Replicas: 1.", "Preferred zone: eu."]],
  [{ zone: "eu", pinned: true }, ["Replicas: 1.", "Pinned to zone eu while a node there is available."]],
])("the owners are explained: %j", (given, reasons) => {
  expect(ownerReasons({ ...usual, ...given })).toEqual(reasons);
});
