import { expect, test } from "vitest";
import { FetchSession } from "../../../../src/git/fetch/fetch-session.ts";
import { encodePkt, flushPkt } from "../../../../src/git/protocol/pkt-line.ts";

const oid = "1".repeat(40);

function conversation(version: 0 | 2, answer: readonly (string | Uint8Array)[], request: readonly string[] = []): FetchSession {
  const made = new FetchSession(version);
  for (const packet of request) made.onRequest(encodePkt(packet));
  for (const packet of answer) made.onResponse(typeof packet === "string" ? encodePkt(packet) : packet);
  return made;
}

function ending(version: 0 | 2, ...answer: readonly (string | Uint8Array)[]): string | undefined {
  const packets = conversation(version, answer).errorPackets("why");
  return packets && Buffer.concat([...packets]).toString("latin1");
}

test.each([0, 2] as const)("before the pack, the reason is sent in an error packet, with protocol version %d", (version) => {
  expect(ending(version)).toBe("000bERR why");
  expect(ending(version, version === 2 ? "shallow-info\n" : `shallow ${oid}`)).toBe("000bERR why");
});

test("inside the pack, the reason is sent on the band for fatal errors", () => {
  expect(ending(2, "packfile\n")).toBe("0008\x03why");
  expect(ending(2, "packfile\n", "\x01PACK")).toBe("0008\x03why");
  expect(ending(0, "NAK\n", "\x01PACK")).toBe("0008\x03why");
});

test("nothing is sent if git has sent its reason itself", () => {
  expect(ending(2, "ERR upload-pack: not our ref x")).toBe("");
  expect(ending(0, "ERR upload-pack: not our ref x")).toBe("");
  expect(ending(2, "packfile\n", "\x03gone")).toBe("");
});

test("no message is sent if the client would take it for a part of the pack", () => {
  expect(ending(2, "packfile\n", Buffer.from("0100\x01PACK"))).toBeUndefined();
  expect(ending(0, "NAK\n", Buffer.from("PACK"))).toBeUndefined();
  expect(ending(0, "NAK\n")).toBeUndefined();
});

test("before version 2, a client that asked for a depth may leave after the shallow lines", () => {
  const request = [`want ${oid}`, "deepen 1"];
  expect(conversation(0, [`shallow ${oid}`, flushPkt], request).clientLeftEarly).toBe(true);
  expect(conversation(0, [flushPkt], request).clientLeftEarly).toBe(true);
  expect(conversation(0, [], request).clientLeftEarly).toBe(false);
  expect(conversation(0, [`shallow ${oid}`, flushPkt], [`want ${oid}`]).clientLeftEarly).toBe(false);
  expect(conversation(0, [`shallow ${oid}`, flushPkt, "NAK\n"], request).clientLeftEarly).toBe(false);
  expect(conversation(2, [`shallow ${oid}`, flushPkt], request).clientLeftEarly).toBe(false);
});

test("an invalid request is the client's mistake; damage and a full disk are not", () => {
  const silent = conversation(2, []);
  for (const text of ["Invalid deepen: deepen 0", "invalid filter-spec 'x'", "protocol error, expected to get oid, not 'want x'"]) {
    expect(silent.isClientError(text)).toBe(true);
  }
  for (const text of ["packed object 12 (stored in x) is corrupt", "Out of memory, malloc failed", "", "unable to parse commit 12"]) {
    expect(silent.isClientError(text)).toBe(false);
  }
  const aborting = "aborting due to possible repository corruption on the remote side.";
  const blamed = ["packfile\n", "\x02fatal: unable to access sparse blob in 'main:x'\n", `\x03${aborting}`];
  expect(conversation(2, blamed).isClientError(aborting)).toBe(true);
  expect(conversation(2, ["packfile\n", "\x02fatal: bad object\n", `\x03${aborting}`]).isClientError(aborting)).toBe(false);
});
