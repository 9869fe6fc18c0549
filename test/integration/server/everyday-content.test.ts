import { createHash } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { encodeText } from "../../support/base/encode-text.ts";
import { readZip } from "../../support/base/read-zip.ts";
import { commitAll } from "../../support/git/awkward-repo.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { linksOf } from "../../support/http/crawl.ts";
import { type PagesNode, startPagesNode } from "../../support/http/pages-node.ts";

/** Each file with its encoding, and its one line before and after a change. */
const texts = [
  ["gbk.txt", "GBK", "旧的一行", "新的一行"],
  ["sjis.txt", "SHIFT_JIS", "こんにちは", "さようなら"],
  ["kanji.txt", "SHIFT_JIS", "変更前", "変更後"],
  ["jis.txt", "ISO-2022-JP", "古い行", "新しい行"],
  ["latin1.txt", "ISO-8859-1", "café", "cafè"],
  ["cp1252.txt", "CP1252", "5 € “a”", "6 € “a”"],
  ["utf16.txt", "UTF-16", "Grüße", "Größe"],
  ["declared.txt", "KOI8-R", "да", "он"],
] as const;
const filesAt = (at: 2 | 3) => Object.fromEntries(texts.map((row) => [row[0], encodeText(row[1], `${row[at]}\n`)]));

const picture = Buffer.from("\x89PNG\r\n\x1a\n\0the picture", "latin1");
const notes = Buffer.from("# Notes in LFS\n");
const oidOf = (content: Buffer) => createHash("sha256").update(content).digest("hex");
const pointerTo = (content: Buffer) => `version https://git-lfs.github.com/spec/v1\noid sha256:${oidOf(content)}\nsize ${content.length}\n`;

let work: TempRepo;
let change: string;

/** Adds a commit with raw headers and message to the branch `name`. */
async function commitRaw(name: string, rest: Buffer): Promise<void> {
  const file = join(work.dir, ".git", "raw-commit");
  await writeFile(file, Buffer.concat([Buffer.from(`tree ${await work.git("rev-parse", "main^{tree}")}\n`), rest]));
  await work.git("branch", name, await work.git("hash-object", "-w", "-t", "commit", file));
}

beforeAll(async () => {
  work = await TempRepo.create();
  await commitAll(work, {
    ...filesAt(2),
    ".gitattributes": "declared.txt encoding=KOI8-R\n*.ps1 working-tree-encoding=UTF-16LE\n",
    ".mailmap": "Zoë <mapped@example.com>\n",
    "converted.ps1": encodeText("UTF-16LE", "Grüße\n"),
    "recoded.txt": encodeText("ISO-8859-1", "café\n"),
    "newline-byte.txt": encodeText("UTF-16", "上\n下\n"),
    "boundary.xml": `${" ".repeat(1023)}\u00e7oise\n`,
    "one-line.txt": `${" ".repeat(2 ** 20 - 1)}\u00e7`,
    "README.md": "\ufeff# Title\n![logo](logo.png)\n",
    "logo.png": pointerTo(picture),
    "missing.png": pointerTo(Buffer.from("never uploaded")),
    "lfs/README.md": pointerTo(notes),
    "docs/guide.md": "# Guide\n[next](next.md)\n",
    manual: { link: "docs" },
    "linked/README.md": { link: "../manual/guide.md" },
    "outside/README.md": { link: "../../docs/guide.md" },
    "loop/README.md": { link: "README.md" },
    "long/README.md": `[end][ref]\n${"\n".repeat(3000)}[ref]: other.md\n`,
  });
  change = await commitAll(work, { ...filesAt(3), "recoded.txt": "café\n" });
  const people = (name: string) => `author ${name} <a@example.com> 1 +0000\ncommitter Z <mapped@example.com> 1 +0000\n`;
  await commitRaw("declared", encodeText("KOI8-R", `${people("Ян")}encoding KOI8-R\n\nда\n`));
  await commitRaw("undeclared", encodeText("GBK", `${people("张三")}\n修复错误\n`));
});
afterAll(() => work?.[Symbol.asyncDispose]());

describe.each(["object store", "plain disk"] as const)("on the %s", (kind) => {
  let node: PagesNode;
  let pages: string;
  const get = (path: string, headers: Record<string, string> = {}) => fetch(new URL(path, pages), { headers });
  const html = async (path: string) => await (await get(path)).text();
  const text = async (path: string) => (await html(path)).replace(/<[^>]*>/g, "");
  const bytes = async (path: string) => Buffer.from(await (await get(path)).arrayBuffer());
  beforeAll(async () => {
    node = await startPagesNode(kind);
    pages = await node.push(work, "app.git");
    for (const body of [picture, notes]) {
      const upload = await fetch(`${node.url}/app.git/info/lfs/uploads/${oidOf(body)}/${body.length}`, { method: "PUT", body });
      expect(upload.status).toBe(200);
    }
  });
  afterAll(() => node?.[Symbol.asyncDispose]());

  test.each(texts)("%s is readable as a file, in blame and in a diff, and its raw bytes stay", async (name, encoding, before, after) => {
    expect(await text(`blob/main/${name}`)).toContain(`1${after}\n`);
    expect(await text(`blame/main/${name}`)).toContain(`1${after}\n`);
    expect(await text(`commit/${change}/${name}`)).toContain(before + after);
    const raw = await get(`raw/main/${name}`);
    const content = Buffer.from(await raw.arrayBuffer());
    expect(content).toEqual(encodeText(encoding, `${after}\n`));
    const charset = raw.headers.get("content-type")?.replace("text/plain; charset=", "");
    expect(new TextDecoder(charset).decode(content, { stream: true })).toBe(`${after}\n`);
  });

  test.each(texts.filter(([, encoding]) => encoding !== "UTF-16"))(
    "the plain diff of %s keeps its bytes, and names their encoding",
    async (name, encoding, _before, after) => {
      const response = await get(`commit/${change}.diff/${name}`);
      const content = Buffer.from(await response.arrayBuffer());
      expect(content.includes(encodeText(encoding, `+${after}\n`))).toBe(true);
      const charset = response.headers.get("content-type")?.replace("text/plain; charset=", "");
      expect(new TextDecoder(charset).decode(content, { stream: true })).toContain(`+${after}\n`);
    },
  );

  test("a plain diff that is longer than the sample for its encoding is complete", async () => {
    const response = await get(`commit/${await work.git("rev-parse", "main~")}.diff/one-line.txt`);
    expect(response.headers.get("content-type")).toBe("text/plain; charset=utf-8");
    expect((await response.text()).slice(-40)).toMatch(/ ç\n\\ No newline at end of file\n$/);
  });

  test("the file list and the totals of a diff count the lines of UTF-16 files", async () => {
    const [list = ""] = (await text(`commit/${change}`)).split("utf16.txt", 3).slice(1);
    expect(list).toMatch(/^ \+1 [-−]1/);
    const count = texts.length + 1;
    expect(await text(`commit/${change}`)).toMatch(new RegExp(`${count} changed files \\+${count} [-−]${count}`));
  });

  test("a file that git converted from its working-tree-encoding is read as UTF-8", async () => {
    expect(await text("blob/main/converted.ps1")).toContain("1Grüße\n");
  });

  test.each(["boundary.xml", "one-line.txt"])(
    "%s stays UTF-8, although a buffer ends within its only letter outside ASCII",
    async (name) => {
      expect((await get(`raw/main/${name}`)).headers.get("content-type")).toBe("text/plain; charset=utf-8");
    },
  );

  test("a diff says so if only the encoding changed", async () => {
    expect(await text(`commit/${change}/recoded.txt`)).toMatch(/windows-1252 → utf-8.*cafécafé/s);
  });

  test("blame is refused where git would count other lines", async () => {
    expect(await text("blame/main/newline-byte.txt")).toContain("Blame is not available for this UTF-16 file");
  });

  test.each([
    ["declared", "KOI8-R", "Ян", "да"],
    ["undeclared", "GBK", "张三", "修复错误"],
  ])("a commit whose encoding is %s reads the same in pages and in the API", async (branch, encoding, name, subject) => {
    for (const page of ["commit", "commits"]) expect(await text(`${page}/${branch}`)).toMatch(new RegExp(`${subject}.*${name}`));
    expect(await text(`blame/${branch}/README.md`)).toContain(subject);
    expect(await (await get(`api/commit/${branch}`)).json()).toMatchObject({
      subject,
      message: `${subject}\n`,
      message_base64: encodeText(encoding, `${subject}\n`).toString("base64"),
      author: { name },
      committer: { name: "Zoë" },
    });
  });

  test("a README may start with a BOM, and define its links at the end of a long text", async () => {
    expect(await html("")).toContain('<h1 id="user-content-title">Title</h1>');
    expect(linksOf(await html("tree/main/long"))).toContain("/app.git/-/blob/main/long/other.md");
  });

  test("a README that is a symbolic link shows its target, whose links still work", async () => {
    const page = await html("tree/main/linked");
    expect(page).toContain(">Guide</h1>");
    expect(linksOf(page)).toContain("/app.git/-/blob/main/docs/next.md");
    expect(linksOf(await html("blob/main/linked/README.md"))).toContain("/app.git/-/blob/main/docs/guide.md");
    for (const name of ["outside", "loop"]) expect(await text(`tree/main/${name}`)).toContain("README.md is a symbolic link to no file");
  });

  test("pages and raw files have LFS objects instead of their pointers, and the API keeps the blob", async () => {
    const image = linksOf(await html("")).find((url) => url.includes("/raw/")) ?? "";
    expect(await bytes(image)).toEqual(picture);
    const part = await get(image, { range: "bytes=1-3" });
    expect([part.status, part.headers.get("content-type"), await part.text()]).toEqual([206, "image/png", "PNG"]);
    for (const page of ["tree/main/lfs", "blob/main/lfs/README.md"]) expect(await html(page)).toContain(">Notes in LFS</h1>");
    expect(await html("api/raw/main/logo.png")).toBe(pointerTo(picture));
  });

  test("a pointer without an object is shown as text, with the reason", async () => {
    expect(await text("blob/main/missing.png")).toMatch(/was not uploaded.*oid sha256:/s);
    expect((await get("raw/main/missing.png")).headers.get("content-type")).toBe("text/plain; charset=utf-8");
  });

  test("archives have LFS objects", async () => {
    const tar = gunzipSync(await bytes("archive/main.tar.gz"));
    expect([tar.includes(picture), tar.includes(oidOf(picture))]).toEqual([true, false]);
    const { files } = readZip(await bytes("archive/main.zip"));
    expect(files.find(({ path }) => path === "app-main/logo.png")?.content).toBe(picture.toString("latin1"));
  });
});
