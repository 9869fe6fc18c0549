import { type ByteString, CodedError } from "../../../base/index.ts";
import type { ObjectFormat, RefUpdate } from "../../../refs/index.ts";

/** Reasons by ref; a ref without one has moved. */
export type PushVerdicts = ReadonlyMap<ByteString, string>;

/** What a client of git-receive-pack says before its pack. */
export function pushCommands(updates: readonly RefUpdate[], format: ObjectFormat): Buffer {
  const capabilities = `\0 report-status object-format=${format} agent=gitaly-import`;
  const lines = updates.map(({ oldOid, newOid, ref }, at) => packet(`${oldOid} ${newOid} ${ref}${at === 0 ? capabilities : ""}`));
  return Buffer.from(`${lines.join("")}0000`, "latin1");
}

/** Reads the report that ends a push. Errors: `protocol_error` where it is not complete. */
export function parsePushReport(report: Buffer, updates: readonly RefUpdate[]): PushVerdicts {
  const lines = [...packets(report)];
  const unpack = /^unpack (.*)$/.exec(lines[0] ?? "")?.[1];
  if (unpack === undefined) throw new CodedError("protocol_error", "the push response has no status report");
  const told = new Map<ByteString, string | undefined>();
  for (const line of lines.slice(1)) {
    const [, ok, refused, reason] = /^(?:ok (\S+)|ng (\S+) (.*))$/.exec(line) ?? [];
    if (ok !== undefined) told.set(ok, undefined);
    else if (refused !== undefined) told.set(refused, unpack === "ok" ? (reason ?? "refused") : unpack);
  }
  const verdicts = new Map<ByteString, string>();
  for (const { ref } of updates) {
    const reason = told.has(ref) ? told.get(ref) : "the node reported no status for it";
    if (reason !== undefined) verdicts.set(ref, reason);
  }
  return verdicts;
}

function packet(line: string): string {
  return `${(line.length + 5).toString(16).padStart(4, "0")}${line}\n`;
}

function* packets(bytes: Buffer): Generator<string> {
  for (let at = 0; at + 4 <= bytes.length; ) {
    const length = Number.parseInt(bytes.toString("latin1", at, at + 4), 16);
    if (length === 0) return;
    if (!(length >= 4) || at + length > bytes.length) break;
    yield bytes.toString("latin1", at + 4, at + length).replace(/\n$/, "");
    at += length;
  }
  throw new CodedError("protocol_error", "the push response is truncated");
}
