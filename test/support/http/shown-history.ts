import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { git, runGit } from "../git/stock-git.ts";

const readme = `# tide

Predicts high and low water for any harbour.

\`\`\`sh
tide brest --days 3
\`\`\`

| harbour | stations | since |
|---|---|---|
| Brest | 2 | 1846 |
| Cuxhaven | 1 | 1843 |
`;

const level = `export interface Station {
  readonly name: string;
  readonly constituents: readonly Constituent[];
}

/** The height of the water in metres at a moment. */
export function levelAt(station: Station, hours: number): number {
  let level = 0;
  for (const { amplitude, speed, phase } of station.constituents) {
    level += amplitude * Math.cos(speed * hours - phase);
  }
  return level;
}
`;

interface Step {
  readonly hoursAgo: number;
  readonly who: string;
  readonly message: string;
  /** Without files, the step merges the branch `cuxhaven`. */
  readonly files?: Readonly<Record<string, string>>;
  /** Default: main. */
  readonly branch?: string;
}

const steps: readonly Step[] = [
  {
    ...{ hoursAgo: 700, who: "Ada", message: "Begin with the harbour of Brest" },
    files: { "README.md": readme.replace(/\| Cux.*\n/, ""), "src/level.ts": level, "data/brest.json": "{}\n" },
  },
  {
    ...{ hoursAgo: 500, who: "Grace", message: "Print a table for the next days" },
    files: { "src/main.ts": 'console.log("high water 04:12  5.9 m");\n' },
  },
  {
    ...{ hoursAgo: 200, who: "Ada", message: "Add Cuxhaven", branch: "cuxhaven" },
    files: { "data/cuxhaven.json": "{}\n", "README.md": readme },
  },
  {
    ...{ hoursAgo: 90, who: "Grace", message: "Compare levels with the almanac" },
    files: { "test/level.test.ts": "// 1,204 values\n" },
  },
  { hoursAgo: 50, who: "Grace", message: "Merge branch 'cuxhaven'" },
  {
    ...{ hoursAgo: 2, who: "Ada", message: "Count air pressure in\n\nLow pressure lifts the water by a centimetre for each hectopascal." },
    files: {
      "src/level.ts": level
        .replace("hours: number)", "hours: number, hectopascals = 1013)")
        .replace("  let level = 0;", "  let level = (1013 - hectopascals) / 100;"),
    },
  },
];

/** Makes a small repository for pictures. Returns the id of its last commit. */
export async function makeShownHistory(dir: string): Promise<string> {
  await git("init", "--quiet", "--object-format=sha1", "--initial-branch=main", dir);
  for (const { hoursAgo, who, message, files, branch } of steps) {
    if (branch !== undefined) await git("-C", dir, "checkout", "--quiet", "-b", branch);
    for (const [path, content] of Object.entries(files ?? {})) {
      mkdirSync(dirname(join(dir, path)), { recursive: true });
      writeFileSync(join(dir, path), content);
    }
    await git("-C", dir, "add", ".");
    const date = `${Math.round(Date.now() / 1000) - hoursAgo * 3600} +0100`;
    const person = { NAME: who, EMAIL: `${who.toLowerCase()}@example.com`, DATE: date };
    const env = Object.fromEntries(
      Object.entries(person).flatMap(([key, value]) => [
        [`GIT_AUTHOR_${key}`, value],
        [`GIT_COMMITTER_${key}`, value],
      ]),
    );
    const command = files ? ["commit", "--quiet", "-m", message] : ["merge", "--quiet", "--no-ff", "-m", message, "cuxhaven"];
    const { code, stderr } = await runGit(["-C", dir, ...command], { env });
    if (code !== 0) throw new Error(stderr);
    if (branch !== undefined) await git("-C", dir, "checkout", "--quiet", "main");
  }
  return (await git("-C", dir, "rev-parse", "main")).trim();
}
