import type { Child } from "hono/jsx";
import { formatSize } from "../layout/format-size.ts";
import { plainText } from "../layout/plain-text.ts";
import { TableHead } from "../layout/table-head.tsx";
import type { ClusterNode, ClusterSnapshot, DatabaseServer } from "./cluster-status.ts";
import { type CheckSummary, checkSummaries, clusterHealth, formatPercent, isGone, nodeState, pageOnNode } from "./cluster-texts.ts";

/** The parts of the cluster page by id. Each is sent again when it changes. */
export function clusterParts(snapshot: ClusterSnapshot) {
  return {
    verdict: <HealthSummary snapshot={snapshot} />,
    nodes: <Nodes snapshot={snapshot} />,
    checks: <Checks nodes={snapshot.nodes} />,
    database: <Database servers={snapshot.database} />,
    events: <Events events={snapshot.events} />,
  };
}

const maxEvents = 30;

function HealthSummary({ snapshot }: { readonly snapshot: ClusterSnapshot }): Child {
  const { isGood, text } = clusterHealth(snapshot);
  return <span class={isGood ? "good" : "warn"}>{plainText(text)}</span>;
}

function Nodes({ snapshot }: { readonly snapshot: ClusterSnapshot }): Child {
  return (
    <table class="list nodes">
      <TableHead columns={["Node", "State", "Ring share", "Load", "Cache", "Disk"]} />
      <tbody>
        {snapshot.nodes.map((node) => (
          <NodeRow node={node} isSelf={node.name === snapshot.self} />
        ))}
      </tbody>
    </table>
  );
}

function NodeRow({ node, isSelf }: { readonly node: ClusterNode; readonly isSelf: boolean }): Child {
  const { name, httpUrl, zone, version, isResponding } = node;
  const report = isResponding ? node.report : undefined;
  const url = pageOnNode(httpUrl, "/-/cluster");
  const { state, remark } = nodeState(node);
  const details = [isSelf ? "this node" : "", zone === "" ? "" : `zone ${zone}`, version].filter((fact) => fact !== "");
  const head = (
    <th scope="row">
      {url && !isSelf && !isGone(node) ? <a href={url}>{plainText(name)}</a> : plainText(name)}
      <small>{plainText(details.join(" · "))}</small>
    </th>
  );
  const stateCell = (
    <td>
      <span class={`state ${state}`}>{state}</span>
      <small>{plainText(remark)}</small>
    </td>
  );
  if (isGone(node)) {
    return (
      <tr>
        {head}
        {stateCell}
        <td colspan={4} />
      </tr>
    );
  }
  return (
    <tr>
      {head}
      {stateCell}
      <td data-head="Ring share">
        <Share node={node} />
      </td>
      <td data-head="Load">
        <Load percent={node.loadPercent} />
      </td>
      <td data-head="Cache">{report && formatSize(report.cacheBytes)}</td>
      <td data-head="Disk">
        {report?.disks.map((disk) => (
          <Disk {...disk} />
        ))}
      </td>
    </tr>
  );
}

function Load({ percent }: { readonly percent: number | undefined }): Child {
  return percent === undefined ? "" : <Gauge part={percent / 100} text={`${percent} %`} />;
}

function Share({ node: { share, nextShare, weight } }: { readonly node: ClusterNode }): Child {
  if (nextShare !== undefined) {
    return (
      <>
        <Gauge part={nextShare} text="0 %" kind="next" />
        <small>{formatPercent(nextShare)} when ready</small>
      </>
    );
  }
  return (
    <>
      <Gauge part={share} text={formatPercent(share)} />
      {share > 0 && <small>weight {Number(weight.toPrecision(3))}</small>}
    </>
  );
}

function Disk({ name, roomBytes, sizeBytes }: { readonly name: string; readonly roomBytes: number; readonly sizeBytes: number }): Child {
  const used = sizeBytes > 0 ? Math.min(1, Math.max(0, 1 - roomBytes / sizeBytes)) : 0;
  return (
    <>
      <Gauge part={used} text={`${formatSize(roomBytes)} free`} kind={used > 0.9 ? "full" : ""} />
      <small>
        {plainText(name)}, {formatSize(sizeBytes)}
      </small>
    </>
  );
}

/** A gauge with its label. */
function Gauge({ part, text, kind = "" }: { readonly part: number; readonly text: string; readonly kind?: string }): Child {
  return (
    <span class="amount">
      <svg class={`gauge ${kind}`} viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
        <rect width={(part * 100).toFixed(1)} height="10" />
      </svg>
      {text}
    </span>
  );
}

function Checks({ nodes }: { readonly nodes: readonly ClusterNode[] }): Child {
  return (
    <table class="list checks">
      <tbody>
        {checkSummaries(nodes).map((summary) => (
          <tr>
            <th scope="row">{plainText(summary.name).replaceAll("_", " ")}</th>
            <CheckOutcome {...summary} />
            <td>
              {summary.remarks.map(({ node, message }) => (
                <div>
                  <b>{plainText(node)}</b> {plainText(message)}
                </div>
              ))}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function CheckOutcome({ nodes, failed, notes }: CheckSummary): Child {
  if (failed > 0) return <td class="bad">{`${failed} of ${nodes} failing`}</td>;
  if (notes > 0) return <td class="warn">{`${notes} of ${nodes} with a note`}</td>;
  return <td class="good">{`${nodes} of ${nodes} passing`}</td>;
}

function Database({ servers }: { readonly servers: readonly DatabaseServer[] | undefined }): Child {
  if (!servers || servers.length === 0) return <p class="quiet">No database servers.</p>;
  return (
    <table class="list">
      <TableHead columns={["Server", "Role", "State", "Replication lag"]} />
      <tbody>
        {servers.map(({ host, role, usable, reason, lagBytes, lagSeconds }) => (
          <tr>
            <th scope="row">{plainText(host)}</th>
            <td>{role}</td>
            <td class={usable ? "good" : "bad"}>{usable ? "in use" : plainText(reason.replaceAll("_", " ")) || "not in use"}</td>
            <td>
              {[lagBytes === null ? "" : formatSize(lagBytes), lagSeconds === null ? "" : `${Math.round(lagSeconds)} s`]
                .filter(Boolean)
                .join(", ")}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Events({ events }: Pick<ClusterSnapshot, "events">): Child {
  if (events.length === 0) return <p class="quiet">No events since this node started.</p>;
  return (
    <ol class="events">
      {events.slice(0, maxEvents).map(({ atMs, node, what }) => {
        const [date = "", time = ""] = new Date(atMs).toISOString().split(/[T.]/);
        return (
          <li>
            <time datetime={`${date}T${time}Z`} title={`${date} ${time} UTC`}>
              {time}
            </time>{" "}
            <b>{plainText(node)}</b> {plainText(what)}
          </li>
        );
      })}
    </ol>
  );
}
