import { expect, test } from "vitest";
import { checkDatabaseServers } from "../../../src/server/checks/check-database-servers.ts";

type Server = Parameters<typeof checkDatabaseServers>[0][number];
const primary = (host: string): Server => ({ host, role: "primary", usable: true, reason: "", inRecovery: false });
const replica = (host: string): Server => ({ ...primary(host), role: "replica", inRecovery: true });
const down = (server: Server, reason = "down"): Server => ({ ...server, usable: false, reason, inRecovery: null });
const unfit = (host: string): Server => ({ ...primary(host), role: "none", usable: false, reason: "old_timeline" });

test.each<[string, Server[], RegExp]>([
  ["all servers work", [primary("a"), replica("b")], /^$/],
  ["none is checked yet", [down(replica("a"), "not_checked"), down(replica("b"), "not_checked")], /^$/],
  ["a replica is down", [primary("a"), down(replica("b"))], /^note b is not used: down$/],
  ["a failover has left the old primary down", [primary("b"), down(replica("a"))], /^note b is a primary .* a is not used: down$/],
  ["the old primary is back as a primary", [primary("b"), unfit("a")], /^FAIL a is not used: old_timeline/],
  ["a discovered server fits no role", [primary("a"), unfit("found")], /^note found is not used/],
  ["the primary is down", [down(primary("a")), replica("b")], /^FAIL a is not used: down$/],
  ["a discovered primary is down", [down(primary("found")), replica("a")], /^FAIL found is not used: down/],
  ["all servers are replicas", [replica("a"), replica("b")], /^FAIL no server is the primary/],
])("the database check if %s", (_what, servers, expected) => {
  const lines = checkDatabaseServers(servers, ["a", "b"]).map(({ ok, note, message }) => `${ok ? note && "note" : "FAIL"} ${message}`);
  expect(lines.join()).toMatch(expected);
});
