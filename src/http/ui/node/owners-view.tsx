import type { Child } from "hono/jsx";
import { plainText } from "../layout/plain-text.ts";
import { TableHead } from "../layout/table-head.tsx";
import type { RepositoryOwners } from "./cluster-status.ts";
import { pageOnNode } from "./cluster-texts.ts";

/** The nodes that serve a repository, and why these. */
export function OwnersView({ owners }: { readonly owners: RepositoryOwners }): Child {
  if (owners.owners.length === 0) return <p>No owners: no node is ready.</p>;
  return (
    <>
      <p>{plainText(ownerReasons(owners).join(" "))}</p>
      <table class="list nodes">
        <TableHead columns={["Owner", "Zone", "State", "Weight", "Cost", "Successor"]} />
        <tbody>
          {owners.owners.map(({ name, httpUrl, zone, status, weight, cost, successor }, i) => (
            <tr>
              <th scope="row">
                <NodeLink name={name} httpUrl={httpUrl} />
                {i === 0 && <small>handles writes</small>}
              </th>
              <td data-head="Zone">{plainText(zone) || "none"}</td>
              <td data-head="State">{status}</td>
              <td data-head="Weight">{Number(weight.toPrecision(3))}</td>
              <td data-head="Cost">{cost.toPrecision(3)}</td>
              <td data-head="Successor">{successor === "" ? "none" : plainText(successor)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p class="quiet">
        The cost is a hash of the repository and node names, scaled by the node's weight. The nodes with the lowest costs own the
        repository, spread across zones.
      </p>
    </>
  );
}

function NodeLink({ name, httpUrl }: { readonly name: string; readonly httpUrl: string }): Child {
  const url = pageOnNode(httpUrl, "/-/cluster");
  return url ? <a href={url}>{plainText(name)}</a> : plainText(name);
}

/** What determines the number and placement of the owners, one sentence each. */
export function ownerReasons({ owners, replicas, usualReplicas, zone, pinned }: RepositoryOwners): string[] {
  const nodes = (count: number) => `${count} ${count === 1 ? "node" : "nodes"}`;
  const missing = owners.length < replicas ? `; only ${nodes(owners.length)} available` : "";
  return [
    `Replicas: ${replicas}${missing}.`,
    ...(replicas > usualReplicas ? [`Hot repository: normally served by ${nodes(usualReplicas)}.`] : []),
    ...(zone === "" ? [] : [pinned ? `Pinned to zone ${zone} while a node there is available.` : `Preferred zone: ${zone}.`]),
  ];
}
