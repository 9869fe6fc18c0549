import { joinProblems } from "../../cluster/index.ts";
import type { HostStatus } from "../../db/index.ts";
import type { NodeCheck } from "../../grpc/services/index.ts";

type Server = Pick<HostStatus, "host" | "role" | "usable" | "reason" | "inRecovery">;

/**
 * Judges what the load balancer knows of its servers. `configured` has the names of the primary and then of the replicas. The check
 * fails without a primary that responds, and if a configured server fits no role, such as a second primary. Requests still work with lag,
 * after a failover, and while any other server is down, so those are notes.
 */
export function checkDatabaseServers(servers: readonly Server[], configured: readonly string[]): readonly NodeCheck[] {
  const problems: string[] = [];
  const notes: string[] = [];
  for (const { host, role, usable, reason, inRecovery } of servers) {
    const index = configured.indexOf(host);
    const wanted = index === 0 ? "primary" : "replica";
    const found = inRecovery ? "replica" : "primary";
    const isSwapped = index >= 0 && inRecovery !== null && found !== wanted;
    const swap = `${host} is a ${found} and configured as the ${wanted}`;
    if (usable && isSwapped) notes.push(swap);
    if (usable || reason === "not_checked") continue;
    const isBroken = role === "primary" ? inRecovery === null : role === "none" && index >= 0;
    (isBroken ? problems : notes).push(`${isSwapped ? `${swap}, and` : host} is not used: ${reason}`);
  }
  if (!servers.some(({ role, reason }) => role === "primary" || reason === "not_checked")) problems.unshift("no server is the primary");
  if (problems.length > 0) return [{ name: "database", ok: false, message: joinProblems([...problems, ...notes]) }];
  return notes.length === 0 ? [] : [{ name: "database", ok: true, note: true, message: joinProblems(notes) }];
}
