import { execFileSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { TempRepo } from "../git/temp-repo.ts";

/** What a browser must show as text. The strings hold bytes, as git has them. */
const markup = "<script>window.hacked=1</script>";
const reversed = "\u202egnp.txt";
const bytesOf = (text: string) => Buffer.from(text, "utf8").toString("latin1");

/** Names of branches that git allows and that a careless page would take for something else. */
export const hostileBranches = [
  `x/${markup}`,
  'x"onmouseover="window.hacked=1',
  "x'&lt;b&gt;#part%2e%2e",
  bytesOf(`x${reversed}`),
  "x\xff\xfe-no-utf8",
] as const;

const mergedBranches = 60;
const messageBytes = 10 * 1024 * 1024;

/** A repository that tries to get the better of whoever looks at it. */
export interface HostileHistory extends AsyncDisposable {
  readonly work: TempRepo;
  /** Commits by what is odd about them. */
  readonly commits: Readonly<Record<"markup" | "control" | "merge" | "long" | "files" | "wide", string>>;
}

export async function createHostileHistory(): Promise<HostileHistory> {
  const work = await TempRepo.create();
  const parts: string[] = [];
  let seconds = 1_700_000_000;
  const commit = (ref: string, message: string, files: Readonly<Record<string, string>>, more: readonly string[] = []) => {
    const who = `${markup.replace(/[<>]/g, '"')} <a@example.com> ${seconds++} +0000`;
    parts.push(`commit ${ref}\nauthor ${who}\ncommitter ${who}\ndata ${message.length}\n${message}\n`);
    for (const line of more) parts.push(`${line}\n`);
    for (const [path, content] of Object.entries(files))
      parts.push(`M 100644 inline ${quoted(path)}\ndata ${content.length}\n${content}\n`);
    parts.push("\n");
  };
  const main = "refs/heads/main";
  const tag = (name: string) => parts.push(`reset refs/tags/${name}\nfrom ${main}\n\n`);
  commit(main, `${markup}\n\n</pre>${markup}`, { [markup]: `${markup}\n`, [bytesOf(reversed)]: "1\n", "bytes-\xff": "\xff\n" });
  tag("markup");
  commit(main, bytesOf(`\u202e\x1b[31mred\x07\n\n\u2066hidden\u2069\r\n\xff`), { [markup]: bytesOf(`</td>${markup}\u202e\x1b\n`) });
  tag("control");
  for (let i = 0; i < mergedBranches; i++) commit(`refs/heads/side-${i}`, `Side ${i}`, { [`side-${i}`]: "1\n" }, [`from ${main}`]);
  commit(
    main,
    "Merge many",
    {},
    Array.from({ length: mergedBranches }, (_, i) => `merge refs/heads/side-${i}`),
  );
  tag("merge");
  commit(main, `Long\n\n${"<b>long</b> ".repeat(messageBytes / 12)}`, { long: "1\n" });
  tag("long");
  commit(main, "Many files", Object.fromEntries(Array.from({ length: 500 }, (_, i) => [`files/${i}`, `${i}\n`.repeat(3)])));
  tag("files");
  commit(main, "Wide", { wide: "<i>".repeat(2_000_000), few: `${"<i>".repeat(3000)}\n` });
  tag("wide");
  for (const name of hostileBranches) parts.push(`reset refs/heads/${name}\nfrom ${main}\n\n`);
  execFileSync("git", ["-C", work.dir, "fast-import", "--quiet"], { input: Buffer.from(parts.join(""), "latin1") });
  const oid = async (name: string) => await work.git("rev-parse", `refs/tags/${name}`);
  const commits = {
    ...{ markup: await oid("markup"), control: await oid("control"), merge: await oid("merge") },
    ...{ long: await oid("long"), files: await oid("files"), wide: await oid("wide") },
  };
  return { work, commits, [Symbol.asyncDispose]: () => work[Symbol.asyncDispose]() };
}

/** Writes a path as `git fast-import` reads it. */
function quoted(path: string): string {
  return `"${path.replace(/["\\]/g, "\\$&")}"`;
}

/** Gives a bare repository, which has no packed refs yet, many branches that name one commit. */
export async function addBranches(gitDir: string, oid: string, count: number): Promise<void> {
  const lines = Array.from({ length: count }, (_, i) => `${oid} refs/heads/many/${String(i).padStart(6, "0")}\n`);
  await writeFile(join(gitDir, "packed-refs"), `# pack-refs with: peeled fully-peeled sorted \n${lines.join("")}`);
}
