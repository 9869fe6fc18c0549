// Sums up a run of .ci/run: node .ci/count.mjs REPORTS [ALLOWED_SKIPS]
//
// REPORTS holds what steps.sh writes: `started.txt`, `steps.tsv` and, for each step of the kind "tests", the report `NAME.json`.
// `expected.txt` lists the test files that must have run.
// Prints the slowest test files, the times of each step and every failure. The last line is "N passed, N failed, N skipped".
//
// A test that runs in several steps counts once: as failed if it failed in any, else as passed if it passed in any. These count as failures
// too: a skip that is not allowed, an error outside a test, a missing or empty report, an expected file that no step ran, a step that
// did not end, and a step that failed for any other reason.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

const slowestShown = 30;
const longestMessage = 1500;
const [reports, allowedSkipsFile = new URL("allowed-skips.json", import.meta.url)] = process.argv.slice(2);
const readJson = (path) => JSON.parse(readFileSync(path, "utf8"));
const allowedSkips = readJson(allowedSkipsFile);

const linesOf = (name) => readFileSync(join(reports, name), "utf8").split("\n").filter(Boolean);

const steps = linesOf("steps.tsv").map((line) => {
  const [name, kind, ...numbers] = line.split("\t");
  const [start, seconds, cpuSeconds, machineSeconds, status] = numbers.map(Number);
  return { name, kind, start, seconds, cpuSeconds, machineSeconds, status };
});

const failures = [];
const timedFiles = [];
/** By path, title and occurrence, because titles may repeat within a file. */
const tests = new Map();
const precedence = ["skipped", "passed", "failed"];

function addFile(step, { path, errors, tests: results }) {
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

function addReport({ name, start }) {
  const path = join(reports, `${name}.json`);
  const { seed, files, errors } = existsSync(path) ? readJson(path) : { files: [], errors: [] };
  if (files.length === 0) failures.push(`the step ${name} reported no tests`);
  const step = `${name}, TEST_SEED=${seed}`;
  for (const error of errors) failures.push(`unhandled error (${step})\n${error}`);
  for (const file of files) {
    addFile(step, file);
    timedFiles.push({ ...file, step: name, start: start + file.start });
  }
}

for (const step of steps) {
  const before = failures.length;
  if (step.kind === "tests") addReport(step);
  if (step.status !== 0 && failures.length === before) failures.push(`the step ${step.name} exited with status ${step.status}`);
}
for (const name of linesOf("started.txt")) if (!steps.some((step) => step.name === name)) failures.push(`the step ${name} did not end`);
const dropped = linesOf("expected.txt").filter((path) => !timedFiles.some((file) => file.path === path));
if (dropped.length > 0) failures.push(`no step ran these test files:\n${dropped.join("\n")}`);

let skipped = 0;
for (const { path, title, state, isExplained } of tests.values()) {
  if (state !== "skipped") continue;
  if (isExplained || allowedSkips.some((skip) => skip.file === path && title.includes(skip.title))) skipped++;
  else failures.push(`${path}: ${title}\nskipped, and not listed in .ci/allowed-skips.json`);
}
const passed = [...tests.values()].filter(({ state }) => state === "passed").length;

const row = (cells, label) => console.log(`${cells.map((cell) => cell.padStart(7)).join("")}  ${label}`);
const minutes = (seconds) => (seconds / 60).toFixed(1);

console.log("\nSlowest test files, with the start in minutes, and wall and CPU time in seconds:");
row(["start", "wall", "CPU"], "file");
for (const { step, path, start, seconds, cpuSeconds } of timedFiles.sort((a, b) => b.seconds - a.seconds).slice(0, slowestShown)) {
  row([minutes(start), seconds.toFixed(0), cpuSeconds?.toFixed(0) ?? "?"], `${path} (${step})`);
}
// A step's CPU time lacks the processes that outlived their parents, such as daemons. The machine's has them.
console.log("\nSteps in minutes, with the number of the machine's cores that were busy meanwhile:");
row(["start", "wall", "CPU", "cores"], "step");
for (const { name, start, seconds, cpuSeconds, machineSeconds } of steps) {
  row([...[start, seconds, cpuSeconds].map(minutes), (machineSeconds / Math.max(seconds, 1)).toFixed(1)], name);
}
for (const failure of failures) console.log(`\nfailed: ${failure.slice(0, longestMessage)}`);
console.log(`\n${passed} passed, ${failures.length} failed, ${skipped} skipped`);
process.exitCode = failures.length > 0 ? 1 : 0;
