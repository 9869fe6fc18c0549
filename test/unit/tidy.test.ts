import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { rpcNames } from "../support/grpc/services-fixture.ts";
import { brokenLinks } from "../support/project/doc-links.ts";
import { rpcFile } from "../support/project/rpc-file.ts";
import { projectFiles, writtenTypeScript } from "../support/project/source-files.ts";

// The house rules that no other tool checks. Each test lists every breach at once.
const read = (path: string) => readFileSync(join(packageRoot, path), "utf8");

test("only the clock touches the platform's time, and only the random source its randomness", () => {
  const banned = /\b(Date\.now|performance\.now|new Date\(\)|Math\.random|AbortSignal\.timeout)\b|["']node:timers/;
  const breaches = writtenTypeScript
    .filter((path) => path.startsWith("src/") && path !== "src/base/clock.ts")
    .flatMap((path) =>
      read(path)
        .split("\n")
        .flatMap((line, i) => (banned.test(line) ? [`${path}:${i + 1} ${line.trim()}`] : [])),
    );
  expect(breaches).toEqual([]);
});

test("a node sleeps in a loop of its own only to wait for one thing; work that repeats is a PeriodicTask", () => {
  const waits = [
    "src/catalog/embedded/embedded-postgres.ts",
    "src/catalog/embedded/postmaster.ts",
    "src/cluster/membership/confirm-drain.ts",
    "src/grpc/server/create-rpc-server.ts",
    "src/http/ui/node/cluster-events.ts",
    "src/observability/open-telemetry.ts",
    "src/server/running-node.ts",
    "src/storage/leases/own-lease.ts",
  ];
  const ofNode = writtenTypeScript.filter((path) => /^src\/(?!cli\/|db\/|gossip\/)/.test(path));
  expect(ofNode.filter((path) => /\bsleep\([^;]*\.catch\(\(\) => \{\}\)/.test(read(path))).sort()).toEqual(waits);
});

test("the composition root names the dependencies of each part", () => {
  const spread = /\.\.\.(deps|parts|node|this\.#deps|this\.#parts),/;
  expect(writtenTypeScript.filter((path) => path.startsWith("src/server/") && spread.test(read(path)))).toEqual([]);
});

/** The matches of `pattern` in tests and their helpers. Benchmarks measure time, and the programs of releases are frozen. */
function matchesInTests(pattern: RegExp, allowed: readonly string[] = []): string[] {
  return writtenTypeScript
    .filter((path) => /^test\/(?!bench\/|release\/frozen\/|unit\/tidy\.test\.ts)/.test(path) && !allowed.includes(path))
    .flatMap((path) => {
      const text = read(path);
      return [...text.matchAll(pattern)].map(({ 0: match, index }) => `${path}:${text.slice(0, index).split("\n").length} ${match}`);
    });
}

test("tests poll only with the one until", () => {
  const ownFunction = /\b(function|const) (until|eventually|waitUntil|waitFor)\b|\bvi\.wait(For|Until)\b/g;
  expect(matchesInTests(ownFunction, ["test/support/base/until.ts"])).toEqual([]);
  const sleepLoop = /\bwhile \(.*\)\s+await (delay\(|systemClock\.sleep\(|new Promise\(.*set(Timeout|Immediate))/g;
  expect(matchesInTests(sleepLoop)).toEqual([]);
});

test("tests reserve a port or listen on port 0, and never pick one to bind it later", () => {
  const picker = /\b(function|const) (get|find|pick)?(free|unused|available)\w*Port\b/gi;
  const closedAtOnce = /\.listen\(0\b.*\n(.*\n){0,2}.*\.address\(\).*\n.*\.close\(/g;
  expect([...matchesInTests(picker), ...matchesInTests(closedAtOnce)]).toEqual([]);
});

test("no test sets an upper bound on real time", () => {
  const elapsed = /\bexpect\(.*(Date\.now|performance\.now|hrtime|systemClock\.(now|monotonic)).*\)\s*\.toBeLessThan/g;
  const shortLimit = /\buntil\(["`].*, (\d{1,4}|[12]\d_000)(, .*)?\);|\.poll\(.*\btimeout: (\d{1,4}|[12]\d_000)\b/g;
  expect([...matchesInTests(elapsed), ...matchesInTests(shortLimit)]).toEqual([]);
});

const rpcs = rpcNames.map(rpcFile);

test("each RPC has its file and its test", () => {
  expect(rpcs.length).toBeGreaterThan(10);
  const missing = rpcs.flatMap(({ folder, file }) => [
    ...(projectFiles.includes(`src/grpc/services/${folder}/${file}.ts`) ? [] : [`src/grpc/services/${folder}/${file}.ts`]),
    ...(projectFiles.some((path) => path.startsWith("test/") && /services|gitaly/.test(path) && path.endsWith(`/${file}.test.ts`))
      ? []
      : [`test/compliance/gitaly/${folder}/${file}.test.ts`]),
  ]);
  expect(missing).toEqual([]);
});

test("every TODO names an issue", () => {
  const marks = writtenTypeScript.filter(
    (path) => path !== "test/unit/tidy.test.ts" && /\b(TODO|FIXME|XXX)\b(?!\(#\d+\))/.test(read(path)),
  );
  expect(marks).toEqual([]);
});

test("links in pages, messages, protos and alert rules have a target, anchors included", () => {
  const linking = projectFiles.filter((path) => /\.md$|^(src|cmd|proto)\/.*\.(tsx?|js|proto)$|^docs\/.*\.(ya?ml|json|toml)$/.test(path));
  expect(brokenLinks(linking, projectFiles, read)).toEqual([]);
});

test("tests and sources contain no path outside the project", () => {
  const places = projectFiles
    .filter((path) => /\.(ts|js|mjs|cjs|md|json|sh|proto)$/.test(path) || path.startsWith(".ci/"))
    .filter((path) => path !== "test/unit/tidy.test.ts" && /\.\.\/shared\b|(?<![\w/.])\/work\//.test(read(path)));
  expect(places).toEqual([]);
});

test("the files and folders that pages name exist", () => {
  const missing = projectFiles
    .filter((path) => path.endsWith(".md") && !path.startsWith("docs/adr/"))
    .flatMap((path) =>
      [...read(path).matchAll(/`((?:src|test|cmd|proto|docs|\.ci)\/[\w./-]+)`/g)]
        .map(([, named]) => (named as string).replace(/\/$/, ""))
        .filter((named) => !projectFiles.some((file) => file === named || file.startsWith(`${named}/`)))
        .map((named) => `${path} -> ${named}`),
    );
  expect(missing).toEqual([]);
});

test("comments and titles name a behaviour, not its number in a list", () => {
  const tag = /\b[Rr]ules? [RG]?\d+\b|\bCase \d+\b|\b[BCGR]\d{1,2}(?: and [BCGR]\d{1,2})?[:)]/;
  const found = writtenTypeScript
    .filter((path) => path !== "test/unit/tidy.test.ts")
    .flatMap((path) =>
      read(path)
        .split("\n")
        .flatMap((line, i) => (tag.test(line) ? [`${path}:${i + 1} ${line.trim()}`] : [])),
    );
  expect(found).toEqual([]);
});

test("the manual outside docs/reference has at most 42,000 words, counted as wc -w does", () => {
  const pages = projectFiles.filter((path) => /^(README|CHANGELOG|docs\/(?!reference\/).*)\.md$/.test(path));
  expect(pages).toEqual(expect.arrayContaining(["README.md", "CHANGELOG.md", "docs/guides/production.md"]));
  const words = pages.flatMap((path) => read(path).match(/\S+/g) ?? []);
  expect(words.length).toBeLessThanOrEqual(42_000);
});
