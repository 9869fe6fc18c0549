import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { expect, test } from "vitest";
import { encodePkt, PktReader } from "../../../../src/git/protocol/pkt-line.ts";
import { pushReport } from "../../../../src/git/push/push-report.ts";
import { type PushRequest, readPushRequest } from "../../../../src/git/push/push-request.ts";

const zero = "0".repeat(40);
const one = "1".repeat(40);
const two = "2".repeat(40);

async function read(...parts: string[]): Promise<PushRequest | undefined> {
  const body = Buffer.concat(parts.map((part) => (/^000[012]$/.test(part) ? Buffer.from(part) : encodePkt(part))));
  return await readPushRequest(
    new PktReader(
      { maxBytes: 1 << 24 },
      (async function* () {
        yield body;
      })(),
    ),
    "sha1",
  );
}

test("a request has commands, capabilities, shallow lines and options", async () => {
  const request = await read(
    `shallow ${two}\n`,
    `${zero} ${one} refs/heads/a\0 report-status push-options object-format=sha1 agent=git/2\n`,
    `${one} ${zero} refs/heads/b\n`,
    "0000",
    "ci.skip",
    "0000",
  );
  expect(request?.commands).toEqual([
    { ref: "refs/heads/a", oldOid: zero, newOid: one },
    { ref: "refs/heads/b", oldOid: one, newOid: zero },
  ]);
  expect(request?.shallowOids).toEqual([two]);
  expect(request?.pushOptions).toEqual(["ci.skip"]);
  expect(request?.objectFormat).toBe("sha1");
  expect(request?.capabilities.has("report-status")).toBe(true);
});

test("a request without commands only asks whether the client may push", async () => {
  expect(await read("0000")).toBeUndefined();
  expect(await read()).toBeUndefined();
});

test.each([
  ["push-cert", "push-cert\0caps"],
  ["upper case", `${zero} ${"A".repeat(40)} refs/heads/a`],
  ["ids of two lengths", `${zero} ${"1".repeat(64)} refs/heads/a`],
  ["no name", `${zero} ${one} `],
])("a command with %s is invalid", async (_what, line) => {
  await expect(read(line, "0000")).rejects.toMatchObject({ code: "protocol_error" });
});

test("a push with too many commands is refused", async () => {
  const lines = Array.from({ length: 100_001 }, (_, i) => `${zero} ${one} refs/heads/${i}`);
  await expect(read(...lines, "0000")).rejects.toMatchObject({ code: "limit_exceeded" });
});

test("a push with options that would not fit into the environment of a hook is refused", async () => {
  const push = [`${zero} ${one} refs/heads/a\0push-options`, "0000"];
  expect((await read(...push, "x".repeat(30_000), "0000"))?.pushOptions).toHaveLength(1);
  await expect(read(...push, ...Array.from({ length: 50 }, () => "x".repeat(60_000)), "0000")).rejects.toMatchObject({
    code: "limit_exceeded",
  });
});

function request(...changes: [string, string, string][]): PushRequest {
  return {
    commands: changes.map(([oldOid, newOid, ref]) => ({ oldOid, newOid, ref })),
    capabilities: new Set(["report-status"]),
    atomic: false,
    showsProgress: false,
    objectFormat: "sha1",
    shallowOids: [],
    pushOptions: [],
  };
}

test("the report is sent plainly, on band 1 or not at all, as the client's capabilities say", async () => {
  const outcome = {
    unpackError: undefined,
    results: [
      { ref: "refs/heads/a", status: "ok" },
      { ref: "refs/heads/b", status: "rejected", problem: "other", reason: "no\nway" },
    ],
  } as const;
  const text = async (capabilities: string[]) =>
    (await buffer(pushReport({ ...request(), capabilities: new Set(capabilities) }, outcome))).toString("latin1");
  const report = "000eunpack ok\n0014ok refs/heads/a\n001bng refs/heads/b no way\n0000";
  expect(await text(["report-status"])).toBe(report);
  expect(await text(["report-status-v2", "side-band-64k"])).toBe(`${(report.length + 5).toString(16).padStart(4, "0")}\x01${report}`);
  expect(await text(["side-band-64k"])).toBe("");
});

test("each line of the report fits into a packet, however long the ref names are", async () => {
  const format = `object-format=${"x".repeat(60_000)}`;
  const asked = await read(`${zero} ${one} refs/heads/a\0report-status ${format}`, "0000");
  const results = [{ ref: `refs/heads/${"x".repeat(8000)}`, status: "unknown", reason: "y".repeat(60_000) }] as const;
  const outcome = { unpackError: `object format ${asked?.objectFormat} does not fit\nhere`, results };
  const report = await buffer(pushReport({ ...request(), capabilities: new Set(["report-status"]) }, outcome));
  const reader = new PktReader({ maxBytes: 1 << 20 }, Readable.from([report]));
  const lines: string[] = [];
  for (let pkt = await reader.next(); pkt?.type === "data"; pkt = await reader.next()) lines.push(pkt.payload.toString());
  expect(lines).toHaveLength(2);
  expect(lines[0]?.slice(0, -1)).not.toContain("\n");
  await expect(read(`${zero} ${one} refs/heads/${"x".repeat(8192)}\0report-status`, "0000")).rejects.toMatchObject({
    code: "limit_exceeded",
  });
});
