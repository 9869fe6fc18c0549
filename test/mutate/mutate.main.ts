import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Command, InvalidArgumentError } from "commander";
import { packageRoot } from "../../src/base/index.ts";
import { writtenTypeScript } from "../support/project/source-files.ts";
import { findUnseen, type Progress, type Verdict } from "./find-unseen.ts";

interface Options {
  readonly tests: string[];
  readonly sample?: number;
  readonly seed: number;
  readonly json?: boolean;
}

const say = (line: string) => void process.stderr.write(`${line}\n`);
const gather = (value: string, before: string[]) => [...before, value];

function count(value: string): number {
  if (!/^[1-9]\d{0,8}$/.test(value)) throw new InvalidArgumentError("not a whole number above 0");
  return Number(value);
}

/** The written files among `paths`, which are files or folders. */
function filesUnder(paths: readonly string[], wanted: (path: string) => boolean): string[] {
  const folders = paths.map((path) => path.replace(/^\.\/|\/+$/g, ""));
  return writtenTypeScript.filter((path) => wanted(path) && folders.some((folder) => path === folder || path.startsWith(`${folder}/`)));
}

/**
 * Finds the tests for the parts that contain `sources`: their unit and integration tests, and compliance tests that are named after the part
 * or import it. Those of Gitaly's API are left out, because their nodes run in another process.
 */
function testsOfParts(sources: readonly string[]): string[] {
  const parts = [...new Set(sources.map((path) => path.split("/")[1] as string))];
  const concerns = (path: string, part: string) =>
    path.startsWith(`test/unit/${part}/`) ||
    path.startsWith(`test/integration/${part}/`) ||
    path === `test/compliance/${part}.test.ts` ||
    (path.startsWith("test/compliance/") && readFileSync(join(packageRoot, path), "utf8").includes(`/src/${part}/`));
  return writtenTypeScript.filter((path) => path.endsWith(".test.ts") && parts.some((part) => concerns(path, part)));
}

function describe({ path, line, kind, before, reached }: Verdict): string {
  const text = before.length > 100 ? `${before.slice(0, 97)}...` : before;
  return `${path}:${line}  ${kind}: ${text}${reached ? "" : "  (no test runs this)"}`;
}

/** Prints unseen changes to stdout as they are found, and everything else to stderr. */
function progressOn(json: boolean): Progress {
  return {
    baseline(changes, tests, failing) {
      for (const failure of failing) say(`left out, fails without a change: ${failure}`);
      say(`${changes} changes, ${tests} test files`);
    },
    verdict(verdict, done, changes) {
      if (verdict.seenBy === undefined && !json) process.stdout.write(`${describe(verdict)}\n`);
      if (done % 10 === 0) say(`${done} of ${changes}`);
    },
  };
}

async function main(paths: string[], { tests, sample, seed, json }: Options): Promise<void> {
  const sources = filesUnder(paths, (path) => path.startsWith("src/"));
  const chosen = tests.length > 0 ? filesUnder(tests, (path) => path.endsWith(".test.ts")) : testsOfParts(sources);
  if (sources.length === 0 || chosen.length === 0) {
    say(sources.length === 0 ? "no sources below src/ at these paths" : "no tests at these paths");
    process.exitCode = 2;
    return;
  }
  const verdicts = await findUnseen({ root: packageRoot, sources, tests: chosen, sample, seed }, progressOn(json === true));
  const unseen = verdicts.filter(({ seenBy }) => seenBy === undefined);
  const summary = { changes: verdicts.length, seen: verdicts.length - unseen.length, unseen: unseen.length };
  process.stdout.write(
    json
      ? `${JSON.stringify({ ...summary, verdicts }, null, 2)}\n`
      : `${summary.changes} changes: ${summary.seen} seen, ${summary.unseen} unseen\n`,
  );
  // Vitest sets the status of its last run, in which a test failed on purpose.
  process.exitCode = 0;
}

await new Command("npm run mutate --")
  .description("Puts one small fault at a time into the sources and names those that no test notices.")
  .argument("<path...>", "files or folders below src/")
  .option("--tests <path>", "test file or folder to run instead of the part's own; may be given several times", gather, [])
  .option("--sample <count>", "try only so many changes, chosen by the seed", count)
  .option("--seed <number>", "seed of the sample", count, 1)
  .option("--json", "print one JSON document, with what noticed each change")
  .action(main)
  .parseAsync();
