// Sums up a run of .ci/run: node .ci/count.mjs REPORTS [ALLOWED_SKIPS]
//
// REPORTS holds `steps.tsv` (name, kind, seconds, exit status) and, for each step of the kind "tests", the report `NAME.json`.
// Prints the slowest test files, the minutes per step and every failure. The last line is "N passed, N failed, N skipped".
//
// A test that runs in several steps counts once: as failed if it failed in any, else as passed if it passed in any. These count as failures
// too: a skip that is not allowed, an error outside a test, a missing or empty report, and a step that failed for any other reason.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

const slowestShown = 20;
const longestMessage = 1500;
const [reports, allowedSkipsFile = new URL("allowed-skips.json", import.meta.url)] = process.argv.slice(2);
const readJson = (path) => JSON.parse(readFileSync(path, "utf8"));
const allowedSkips = readJson(allowedSkipsFile);

const steps = readFileSync(join(reports, "steps.tsv"), "utf8")
  .trimEnd()
  .split("\n")
  .map((line) => line.split("\t"))
  .map(([name, kind, seconds, status]) => ({ name, kind, seconds: Number(seconds), status }));

const failures = [];
const timedFiles = [];
/** By path, title and occurrence, because titles may repeat within a file. */
const tests = new Map();
const precedence = ["skipped", "passed", "failed"];

function addFile(step, { path, seconds, errors, tests: results }) {
  timedFiles.push({ step, path, seconds });
  if (errors.length > 0) failures.push(`${path} (${step})\n${errors.join("\n")}`);
  const occurrences = new Map();
  for (const { title, state: reported, errors: testErrors } of results) {
    occurrences.set(title, (occurrences.get(title) ?? 0) + 1);
    const key = JSON.stringify([path, title, occurrences.get(title)]);
    const state = precedence.includes(reported) ? reported : "failed";
    if (state === "failed") failures.push(`${path}: ${title} (${step})\n${testErrors.join("\n") || "did not finish"}`);
    if (precedence.indexOf(state) <= precedence.indexOf(tests.get(key)?.state)) continue;
    // The runner skips the tests after a failed hook, which is reported already.
    tests.set(key, { path, title, state, isExplained: errors.length > 0 });
  }
}

function addReport(step) {
  const path = join(reports, `${step}.json`);
  const { files, errors } = existsSync(path) ? readJson(path) : { files: [], errors: [] };
  if (files.length === 0) failures.push(`the step ${step} reported no tests`);
  for (const error of errors) failures.push(`unhandled error (${step})\n${error}`);
  for (const file of files) addFile(step, file);
}

for (const { name, kind, status } of steps) {
  const before = failures.length;
  if (kind === "tests") addReport(name);
  if (status !== "0" && failures.length === before) failures.push(`the step ${name} exited with status ${status}`);
}

let skipped = 0;
for (const { path, title, state, isExplained } of tests.values()) {
  if (state !== "skipped") continue;
  if (isExplained || allowedSkips.some((skip) => skip.file === path && title.includes(skip.title))) skipped++;
  else failures.push(`${path}: ${title}\nskipped, and not listed in .ci/allowed-skips.json`);
}
const passed = [...tests.values()].filter(({ state }) => state === "passed").length;

console.log("\nSlowest test files, in seconds:");
for (const { step, path, seconds } of timedFiles.sort((a, b) => b.seconds - a.seconds).slice(0, slowestShown)) {
  console.log(`${seconds.toFixed(0).padStart(6)}  ${path} (${step})`);
}
console.log("\nSteps, in minutes:");
for (const { name, kind, seconds } of steps) {
  console.log(`${(seconds / 60).toFixed(1).padStart(6)}  ${name}${kind === "background" ? " (in the background)" : ""}`);
}
for (const failure of failures) console.log(`\nfailed: ${failure.slice(0, longestMessage)}`);
console.log(`\n${passed} passed, ${failures.length} failed, ${skipped} skipped`);
process.exitCode = failures.length > 0 ? 1 : 0;
