import { expect, test } from "vitest";
import { lsRefs } from "../../../../src/git/fetch/ls-refs.ts";
import type { VersionView } from "../../../../src/git/index.ts";
import { encodePkt, PktReader } from "../../../../src/git/protocol/pkt-line.ts";
import type { RefEntry } from "../../../../src/refs/index.ts";
import { refViewOf } from "../../../support/git/git-fixture.ts";

const oid = "1".repeat(40);
const peeled = "2".repeat(40);

function viewOf(refs: RefEntry[]): VersionView {
  return {
    objectFormat: "sha1",
    head: "refs/heads/main",
    refs: refViewOf(refs),
    symbolicRefs: new Map(),
    snapshot: () => Promise.reject(new Error("not needed")),
  };
}

const filled = viewOf([
  { name: "refs/heads/main", oid },
  { name: "refs/heads/maintenance", oid },
  { name: "refs/tags/v1", oid, peeled },
]);

/** `|` stands for the delimiter. */
async function ask(view: VersionView, ...lines: string[]): Promise<string[]> {
  const body = Buffer.concat([...lines.map((line) => (line === "|" ? Buffer.from("0001") : encodePkt(line))), Buffer.from("0000")]);
  const reader = new PktReader(
    { maxBytes: 1 << 24 },
    (async function* () {
      yield body;
    })(),
  );
  const answer = (await lsRefs(view, reader)).toString();
  expect(answer.endsWith("0000")).toBe(true);
  return answer
    .slice(0, -4)
    .split("\n")
    .filter(Boolean)
    .map((line) => line.slice(4));
}

test("all refs are listed after HEAD, and capabilities before the delimiter are ignored", async () => {
  const lines = await ask(filled, "agent=x", "object-format=sha1\n", "server-option=y", "|");
  expect(lines).toEqual([`${oid} HEAD`, `${oid} refs/heads/main`, `${oid} refs/heads/maintenance`, `${oid} refs/tags/v1`]);
});

test("symref and peeled attributes are sent if the client asks for them", async () => {
  const lines = await ask(filled, "|", "peel\n", "symrefs\n");
  expect(lines[0]).toBe(`${oid} HEAD symref-target:refs/heads/main`);
  expect(lines.at(-1)).toBe(`${oid} refs/tags/v1 peeled:${peeled}`);
});

test("prefixes select refs, each once and in order", async () => {
  expect(await ask(filled, "|", "ref-prefix refs/tags/\n", "ref-prefix refs/heads/maint\n", "ref-prefix refs/heads/m\n")).toEqual([
    `${oid} refs/heads/main`,
    `${oid} refs/heads/maintenance`,
    `${oid} refs/tags/v1`,
  ]);
  expect(await ask(filled, "|", "ref-prefix HEAD")).toEqual([`${oid} HEAD`]);
  expect(await ask(filled, "|", "ref-prefix absent")).toEqual([]);
});

test("a client that sends too many prefixes gets all refs", async () => {
  const prefixes = (count: number) => Array.from({ length: count }, (_, i) => `ref-prefix refs/heads/x${i}`);
  expect(await ask(filled, "|", ...prefixes(65_536))).toEqual([]);
  expect(await ask(filled, "|", ...prefixes(65_536), "ref-prefix refs/tags/v1")).toHaveLength(4);
});

test("an unborn HEAD is listed if the client asks for it and for symrefs", async () => {
  expect(await ask(viewOf([]), "|", "symrefs", "unborn")).toEqual(["unborn HEAD symref-target:refs/heads/main"]);
  expect(await ask(viewOf([]), "|", "symrefs")).toEqual([]);
  expect(await ask(viewOf([]), "|", "unborn")).toEqual([]);
});

test("invalid requests are refused with git's messages", async () => {
  await expect(ask(filled, "|", "frobnicate")).rejects.toMatchObject({
    code: "protocol_error",
    fields: { clientText: "unexpected line: 'frobnicate'" },
  });
  await expect(ask(filled, "object-format=sha256", "|")).rejects.toMatchObject({
    fields: { clientText: "mismatched object format: server sha1; client sha256" },
  });
});

test("one branch among fifty thousand tags is found without listing the tags", async () => {
  let listed = 0;
  const refs = refViewOf([
    ...Array.from({ length: 50_000 }, (_, i) => ({ name: `refs/tags/t${String(i).padStart(5, "0")}`, oid })),
    { name: "refs/heads/main", oid },
  ]);
  const counting = {
    ...filled,
    refs: {
      get: refs.get,
      *withPrefix(prefix: string) {
        for (const ref of refs.withPrefix(prefix)) {
          listed++;
          yield ref;
        }
      },
    },
  };
  expect(await ask(counting, "|", "ref-prefix refs/heads/main")).toEqual([`${oid} refs/heads/main`]);
  expect(listed).toBe(1);
  expect(await ask(counting, "|")).toHaveLength(50_002);
});
