import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import type { NodeCheck, ServicesDeps } from "../services-deps.ts";
import { drainMessage } from "./drain-message.ts";

/** Status: this node's state. Unless the caller asks for a refresh, the call responds from memory and probes nothing. */
export function status(deps: Pick<ServicesDeps, "node" | "view" | "database" | "clock" | "standalone" | "settings">) {
  return async (request?: RequestOf<"Status">, call?: Pick<CallContext, "signal">): Promise<ResponseOf<"Status">> => {
    const { node } = deps;
    const [compared = []] =
      request?.refresh && call ? await Promise.all([deps.settings.compare(call.signal), node.refreshChecks?.(call.signal)]) : [];
    const { members, ring } = deps.view();
    const { state, checks } = node.state();
    const locations = node.locations();
    const drain = node.drainProgress();
    return {
      node: node.name,
      clusterId: node.clusterId(),
      state,
      version: node.version,
      gitVersion: node.gitVersion,
      uptimeSeconds: String(Math.max(0, Math.floor((deps.clock.monotonic() - node.startedAtMs) / 1000))),
      ringFingerprint: deps.standalone ? "" : ring.fingerprint,
      memberCount: members.length,
      siteCount: ring.sites.length,
      checks: onePerName([...node.diagnostics(), ...discoveryCheck(deps.database()), ...checks, ...compared]),
      objectStorage: locations.objectStorage,
      database: locations.database,
      cacheBytes: String(node.cacheBytes()),
      storages: [...node.storages()],
      standalone: deps.standalone,
      disks: node.disks().map(({ name, roomBytes, sizeBytes }) => ({ name, roomBytes: String(roomBytes), sizeBytes: String(sizeBytes) })),
      ...(drain && { drain: drainMessage(node.name, drain) }),
    };
  };
}

/** Of several checks with one name, keeps the worst, and the last among equals. */
function onePerName(checks: readonly NodeCheck[]): NodeCheck[] {
  const severity = ({ ok, note }: NodeCheck) => (ok ? Number(note === true) : 2);
  const worst = new Map<string, NodeCheck>();
  for (const check of checks) {
    const known = worst.get(check.name);
    if (!known || severity(check) >= severity(known)) worst.set(check.name, check);
  }
  return [...worst.values()];
}

/** The check of the database discovery. Empty without discovery. */
function discoveryCheck(view: ReturnType<ServicesDeps["database"]>): NodeCheck[] {
  if (view?.discoveryAgeMs === undefined) return [];
  const minutes = Math.floor(view.discoveryAgeMs / 60_000);
  const message = `the database's servers have not been looked up for ${minutes} minutes; the last known list is used`;
  return [{ name: "database_discovery", ok: !view.discoveryStale, message: view.discoveryStale ? message : "" }];
}
