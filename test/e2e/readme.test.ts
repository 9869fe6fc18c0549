import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { makeHistory } from "../support/git/history.ts";
import { runGit } from "../support/git/stock-git.ts";
import { gitaly } from "../support/server/gitaly-process.ts";

const pages = [
  "README.md",
  ...readdirSync(join(packageRoot, "docs"), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".md"))
    .map((name) => `docs/${name}`),
];
const { scripts } = JSON.parse(readFileSync(join(packageRoot, "package.json"), "utf8")) as { scripts: Record<string, string> };

function textOf(page: string): string {
  return readFileSync(join(packageRoot, page), "utf8");
}

/** Returns the commands in a page's shell blocks, one per line, without comments and with continued lines joined. */
function commandsOf(page: string): string[] {
  const blocks = [...textOf(page).matchAll(/^```sh\n(.*?)^```$/gms)].map(([, block = ""]) => block);
  return blocks
    .flatMap((block) => block.replace(/\\\n\s*/g, "").split("\n"))
    .map((line) => line.replace(/(^|\s+)#.*$/, "").trim())
    .filter((line) => line !== "");
}

function wordsOf(command: string): string[] {
  return [...command.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, bare = ""]) => quoted ?? bare);
}

/** Runs a command of the page as its reader would, in a checkout. `first` replaces the page's first node, by address and by name. */
async function runCommand(command: string, cluster: ScratchCluster, first: ClusterNode): Promise<void> {
  const { grpc, http, node } = first.facts;
  const here = command.replaceAll("127.0.0.1:8075", grpc).replaceAll("127.0.0.1:8076", http).replaceAll("node-1:8075", node);
  const [program = "", ...args] = wordsOf(here);
  if (program === "npm") return expect(Object.keys(scripts), command).toContain(args[0] === "run" ? args[1] : args[0]);
  if (program === "git") {
    const options = { cwd: join(cluster.root, "source"), env: { GIT_CONFIG_GLOBAL: join(cluster.root, "gitconfig") } };
    return expect(await runGit(args, options), command).toMatchObject({ code: 0 });
  }
  expect([program, args.shift()], command).toEqual(["npx", "gitaly"]);
  if (args[0] === "catalog") {
    // This command contacts no node. The reader's configuration says where the data is; here, a node's data directory
    // does.
    const found = args.map((arg) => (arg === "--config" ? "--data-dir" : arg === "gitaly.toml" ? first.dataDir : arg));
    return expect(await gitaly(found), command).toMatchObject({ code: 0, stderr: "" });
  }
  const directoryFor = (store: string) => join(cluster.root, store.replace(/\W+/g, "-"));
  if (args.includes("--from")) {
    const found = args.map((arg, at) => (args[at - 1] === "--from" ? directoryFor(arg) : arg));
    return expect(await gitaly([...found, "--addr", `http://${first.facts.grpc}`]), command).toMatchObject({ code: 0 });
  }
  if (args[0] === "store") {
    // The page's source is the cluster's store here, and each of its targets a directory.
    const [, subcommand = "", , to = "", ...options] = args;
    const stores = [join(first.dataDir, "objects"), directoryFor(to)];
    return expect(await gitaly(["store", subcommand, ...stores, ...options]), command).toMatchObject({ code: 0 });
  }
  if (args[0] === "repo" && args[1] === "import") {
    // The page's sources are on the reader's disk and on the network; here, one directory replaces both.
    const elsewhere = join(cluster.root, "elsewhere");
    const repository = join(elsewhere, "lib.git");
    if (!existsSync(repository)) await runGit(["clone", "--mirror", join(cluster.root, "source"), repository]);
    const found = args.map((arg) => (arg === "/srv/git" ? elsewhere : arg.startsWith("https:") ? repository : arg));
    return expect(await gitaly([...found, "--addr", `http://${first.facts.grpc}`]), command).toMatchObject({ code: 0, stderr: "" });
  }
  if (args[0] !== "serve") {
    return expect(await gitaly([...args, "--addr", `http://${first.facts.grpc}`]), command).toMatchObject({ code: 0, stderr: "" });
  }
  if (args.includes("--join-addr")) {
    await cluster.start(`n${cluster.nodes.length + 1}`, args.slice(1));
    return await cluster.settled();
  }
  // A command that would start another cluster is only checked as configuration.
  expect(await gitaly(["config", "show", ...args.slice(1)]), command).toMatchObject({ code: 0, stderr: "" });
}

test.each([
  { name: "the README", tour: ["README.md"] },
  {
    name: "the quick start and the guides that build on it",
    tour: ["quickstart", "scaling", "import", "backup"].map((guide) => `docs/guides/${guide}.md`),
  },
])("the commands of $name work in the order shown", async ({ tour }) => {
  expect(tour.filter((page) => commandsOf(page).length < 2)).toEqual([]);
  await using cluster = new ScratchCluster();
  const first = await cluster.start("n1");
  makeHistory(join(cluster.root, "source"), 3);
  for (const command of tour.flatMap(commandsOf)) await runCommand(command, cluster, first);
  const clone = join(cluster.root, "source", "app");
  const [ours, theirs] = await Promise.all([clone, dirname(clone)].map((dir) => runGit(["rev-parse", "main"], { cwd: dir })));
  expect(ours).toEqual(theirs);
  expect(cluster.nodes.length).toBe(2);
});

test("a node accepts the configuration in the cluster guide", async () => {
  await using cluster = new ScratchCluster();
  const [, toml = ""] = /^```toml\n(.*?)^```$/ms.exec(textOf("docs/guides/cluster.md")) ?? [];
  const file = join(cluster.root, "gitaly.toml");
  writeFileSync(file, toml);
  expect(await gitaly(["config", "show", "--config", file, "--advertise-host", "node-1"])).toMatchObject({ code: 0, stderr: "" });
});

test.each(pages)("%s names only scripts of this package", (page) => {
  const text = textOf(page);
  const named = [...text.matchAll(/\bnpm (?:run ([a-z:]+)|(start|test)\b)/g)].map(([, script, own]) => script ?? own ?? "");
  expect(named.filter((name) => !(name in scripts))).toEqual([]);
});
