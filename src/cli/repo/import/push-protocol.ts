import { type ByteString, CodedError } from "../../../base/index.ts";
import type { ObjectFormat, RefUpdate } from "../../../refs/index.ts";
import { packRejected } from "./remedy.ts";

/** Rejection reasons by ref; a ref without one was updated. */
export type PushRejections = ReadonlyMap<ByteString, string>;

/** The command list that a git-receive-pack client sends before its pack. */
export function pushCommands(updates: readonly RefUpdate[], format: ObjectFormat): Buffer {
  const capabilities = `\0 report-status object-format=${format} agent=gitaly-import`;
  const lines = updates.map(({ oldOid, newOid, ref }, at) => pktLine(`${oldOid} ${newOid} ${ref}${at === 0 ? capabilities : ""}`));
  return Buffer.from(`${lines.join("")}0000`, "latin1");
}

/** Parses the `report-status` of a push. Errors: `protocol_error` if it is incomplete, `failed_precondition` if the pack is rejected. */
export function parsePushReport(report: Buffer, updates: readonly RefUpdate[]): PushRejections {
  const lines = [...pktLines(report)];
  const unpack = /^unpack (.*)$/.exec(lines[0] ?? "")?.[1];
  if (unpack === undefined) throw new CodedError("protocol_error", "the push response has no status report");
  if (unpack !== "ok") throw packRejected(unpack);
  const statuses = new Map<ByteString, string | undefined>();
  for (const line of lines.slice(1)) {
    const [, ok, refused, reason] = /^(?:ok (\S+)|ng (\S+) (.*))$/.exec(line) ?? [];
    if (ok !== undefined) statuses.set(ok, undefined);
    else if (refused !== undefined) statuses.set(refused, reason ?? "refused");
  }
  const rejections = new Map<ByteString, string>();
  for (const { ref } of updates) {
    const reason = statuses.has(ref) ? statuses.get(ref) : "the node reported no status for it";
    if (reason !== undefined) rejections.set(ref, reason);
  }
  return rejections;
}

function pktLine(line: string): string {
  return `${(line.length + 5).toString(16).padStart(4, "0")}${line}\n`;
}

function* pktLines(bytes: Buffer): Generator<string> {
  for (let at = 0; at + 4 <= bytes.length; ) {
    const length = Number.parseInt(bytes.toString("latin1", at, at + 4), 16);
    if (length === 0) return;
    if (!(length >= 4) || at + length > bytes.length) break;
    yield bytes.toString("latin1", at + 4, at + length).replace(/\n$/, "");
    at += length;
  }
  throw new CodedError("protocol_error", "the push response is truncated");
}
