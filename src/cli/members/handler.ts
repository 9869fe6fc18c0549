import type { CliContext } from "../context.ts";
import { explainError } from "../errors.ts";
import { formatAddress } from "../format-address.ts";
import { fetchReports } from "../member-reports.ts";
import { formatJson, formatTable } from "../output.ts";
import { listenForStop } from "../serve/stop-signals.ts";
import { type AddrOptions, withClient } from "../with-client.ts";

export interface MembersOptions extends AddrOptions {
  readonly watch?: boolean;
}

const header = ["NAME", "STATUS", "GRPC", "HTTP", "GOSSIP", "WEIGHT", "LOAD %", "ZONE", "VERSION", "FINGERPRINT", "NOTE"];
const pollIntervalMs = 1000;

/**
 * Prints every member that the queried node knows, with the fingerprint of the ring that each one sees. With `watch`, prints again on each
 * change.
 */
export async function runMembers(options: MembersOptions, context: CliContext): Promise<number> {
  const { io, deps } = context;
  let lastOutput = await membersText(options, context);
  io.stdout(lastOutput);
  if (!options.watch) return 0;
  using stop = listenForStop(io, deps.clock);
  for (;;) {
    await deps.clock.sleep(pollIntervalMs, stop.drain).catch(() => {});
    if (stop.drain.aborted) return 0;
    const { text, print } = await membersText(options, context).then(
      (members) => ({ text: members, print: io.stdout }),
      // The node may be back soon.
      (error: unknown) => ({ text: `${explainError(error, options.addr).lines.join("\n")}\n`, print: io.stderr }),
    );
    if (text !== lastOutput) print(options.json ? text : `\n${text}`);
    lastOutput = text;
  }
}

async function membersText(options: AddrOptions, context: CliContext): Promise<string> {
  const rows = await withClient(options, context, async (client, signal, connect) => {
    const { members } = await client.cluster.listMembers({}, { signal });
    const reports = await fetchReports(members, connect, context, signal);
    return members.map((member) => ({
      name: member.name,
      // Gossip does not carry this state.
      status: member.status === "ready" && reports.get(member.name)?.state === "fenced" ? "fenced" : member.status,
      grpc: formatAddress(member),
      http: member.httpUrl,
      gossip: member.gossipAddress,
      weight: member.weight,
      load_percent: member.loadPercent,
      zone: member.zone,
      version: member.version,
      fingerprint: reports.get(member.name)?.fingerprint ?? null,
      note: member.note,
    }));
  });
  if (options.json) return formatJson(rows);
  return formatTable(
    header,
    rows.map((row) => Object.values(row).map((cell) => cell ?? "")),
  );
}
