import { execFileSync } from "node:child_process";
import type { RefUpdate } from "../../../src/refs/index.ts";

const zero = "0".repeat(40);

const line = (text: string) => `${(text.length + 4).toString(16).padStart(4, "0")}${text}`;

/** The body of a request to `git-receive-pack`, with a pack from `source`. The old values and `haves` need no objects in the pack. */
export function pushBody(source: string, updates: readonly RefUpdate[], haves: readonly string[] = []): Buffer {
  const known = [...haves, ...updates.map(({ oldOid }) => oldOid).filter((oid) => oid !== zero)];
  const input = [...new Set([...updates.map(({ newOid }) => newOid), ...known.map((oid) => `^${oid}`)]), ""].join("\n");
  const pack = execFileSync("git", ["-C", source, "pack-objects", "--revs", "--thin", "--stdout", "-q"], { input, maxBuffer: 2 ** 30 });
  const commands = updates.map(({ ref, oldOid, newOid }, i) => line(`${oldOid} ${newOid} ${ref}${i === 0 ? "\0report-status" : ""}`));
  return Buffer.concat([Buffer.from(`${commands.join("")}0000`, "latin1"), pack]);
}

/** Sends a push without the work of a client. Throws unless all its refs are updated. */
export async function sendPush(url: string, body: Buffer): Promise<void> {
  const headers = { "content-type": "application/x-git-receive-pack-request" };
  const response = await fetch(`${url}/git-receive-pack`, { method: "POST", headers, body });
  const report = await response.text();
  if (!/^....unpack ok\n....ok /.test(report) || /\n....ng /.test(report))
    throw new Error(`push failed: ${response.status} ${report.slice(0, 300)}`);
}

/** Pushes new refs at `oid`. `haves` need no objects in the pack. */
export async function createRefs(
  url: string,
  source: string,
  refs: readonly string[],
  oid: string,
  haves: readonly string[] = [],
): Promise<void> {
  const updates = refs.map((ref) => ({ ref, oldOid: zero, newOid: oid }));
  await sendPush(url, pushBody(source, updates, haves));
}
