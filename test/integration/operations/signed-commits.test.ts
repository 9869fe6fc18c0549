import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { agentFlags } from "../../../src/git/processes/command-table.ts";
import { runChecks } from "../../../src/server/index.ts";
import { readAll } from "../../support/base/read-all.ts";
import { until } from "../../support/base/until.ts";
import { processesMentioning } from "../../support/git/git-fixture-processes.ts";
import { startGit } from "../../support/git/git-fixture-start.ts";
import { type PartedRepo, partedRepo } from "../../support/git/parted-repo.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { GitalyCaller } from "../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../support/grpc/operation-user.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

let fixture: ServerFixture;
let started = 0;
const at = (name: string) => join(fixture.root, name);
const bytes = (text: string) => Buffer.from(text);
const agents = () =>
  processesMentioning("gpg-agent").filter((line) => line.includes(fixture.root) || line.includes(`/proc/${process.pid}/`));
const committer = 'committer_name = "Server"\ncommitter_email = "server@example.com"';

beforeAll(async () => {
  fixture = await ServerFixture.open();
  const home = `--homedir=${fixture.root}`;
  const agent = spawn("gpg-agent", [home, "--s2k-count=65536", ...agentFlags], { detached: true });
  try {
    await once(agent.stdout, "data");
    for (const name of ["old", "new", "locked"]) {
      const passphrase = name === "locked" ? "a passphrase" : "";
      execFileSync("ssh-keygen", [
        "-q",
        ...(name === "old" ? ["-tecdsa", "-mPEM"] : ["-ted25519", "-a1"]),
        "-N",
        passphrase,
        "-f",
        at(`${name}.ssh`),
      ]);
      const gpg = (...args: string[]) =>
        execFileSync("gpg", [home, "--batch", "--pinentry-mode=loopback", "--passphrase", passphrase, ...args], { stdio: "pipe" });
      gpg("--quick-generate-key", name, "ed25519");
      await writeFile(at(`${name}.pgp`), gpg(name === "old" ? "--armor" : "--no-armor", "--export-secret-keys", name));
      await writeFile(at(`${name}.pgp.pub`), gpg("--export", name));
    }
  } finally {
    agent.stdin.end();
    // The input of an agent ends in the same way when its node is killed.
    await once(agent, "close");
  }
  await writeFile(at("signers"), `server ${await readFile(at("new.ssh.pub"), "utf8")}`);
  await writeFile(at("judge"), `#!/bin/sh\nexec gpg '${home}' --no-autostart "$@"\n`, { mode: 0o755 });
});
afterAll(() => fixture[Symbol.asyncDispose]());

async function startNode(settings: string, name = `node-${started++}`) {
  const storage = at(`${name}.storage`);
  await mkdir(storage);
  const node = await fixture.start(name, {}, { toml: `[git]\n${settings}\n[[storage]]\nname = "default"\npath = "${storage}"` });
  await node.server.whenReady(AbortSignal.timeout(30_000));
  return { ...node, caller: new GitalyCaller(node.server.info) };
}

async function commitFiles(
  caller: GitalyCaller,
  { repository, work }: Pick<PartedRepo, "repository" | "work">,
  sign = true,
): Promise<string> {
  const header = { repository, user, sign, branchName: bytes("main"), commitMessage: bytes("Größe\r\n\nmore ") };
  const { branchUpdate } = await caller.call("gitaly.OperationService/UserCommitFiles", [{ header }]);
  await work.git("pull", "-q", "--ff-only", caller.urlOf(repository), "main");
  return branchUpdate.commitId;
}

test("ResolveConflicts signs its merge on request", async () => {
  const { caller } = await startNode(`signing_key = "${at("new.ssh")}"`);
  await using work = await TempRepo.create();
  await work.commit("a", "base\n");
  await work.git("branch", "other");
  const ourCommitOid = await work.commit("a", "ours\n");
  await work.git("checkout", "-q", "other");
  const theirCommitOid = await work.commit("a", "theirs\n");
  const repository = await caller.publish(work);
  const sides = {
    repository,
    targetRepository: repository,
    ourCommitOid,
    theirCommitOid,
    sourceBranch: bytes("main"),
    targetBranch: bytes("other"),
  };
  const header = { ...sides, user, commitMessage: bytes("Resolve"), sign: true };
  await caller.call("gitaly.ConflictsService/ResolveConflicts", [{ header }, { filesJson: bytes('[{"new_path":"a","content":"both"}]') }]);
  await work.git("fetch", "-q", caller.urlOf(repository), "main");
  expect(await work.git("-c", `gpg.ssh.allowedSignersFile=${at("signers")}`, "log", "-1", "--format=%G? %s", "FETCH_HEAD")).toBe(
    "G Resolve",
  );
});

test("ServerSignature has the public key of the current signing key", async () => {
  const keyOf = async (settings: string) =>
    String((await (await startNode(settings)).caller.call("gitaly.ServerService/ServerSignature", {})).publicKey);
  const [type, encoded] = (await readFile(at("new.ssh.pub"), "utf8")).split(" ");
  expect(await keyOf(`signing_key = "${at("new.ssh")}"\nrotated_signing_keys = ["${at("old.ssh")}"]`)).toBe(`${type} ${encoded}\n`);
  const input = await keyOf(`signing_key = "${at("new.pgp")}"`);
  expect(execFileSync(at("judge"), ["--dearmor"], { input })).toEqual(await readFile(at("new.pgp.pub")));
});

test.each([
  ["ssh", "sha256"],
  ["pgp", "sha1"],
] as const)("stock git verifies the commits of all six calls (%s, %s)", async (kind, objectFormat) => {
  // The path of this data directory is too long for a socket.
  const { caller, dataDir } = await startNode(`signing_key = "${at(`new.${kind}`)}"\n${committer}`, kind.repeat(40));
  await using scene = await partedRepo(caller, { objectFormat });
  const { work, repository, ours, theirs } = scene;
  await rm(join(dataDir, "git"), { recursive: true });
  const [branch, message] = [bytes("main"), bytes("Signed")];
  const common = { repository, user, message, sign: true };
  const call = (name: string, request: object) => caller.call(`gitaly.OperationService/${name}`, request);
  const pick = { ...common, branchName: branch, commit: { id: theirs }, commitAuthorName: user.name, commitAuthorEmail: user.email };
  const [merged, squashed] = await Promise.all([
    call("UserMergeToRef", { ...common, branch, sourceSha: theirs, targetRef: bytes("refs/merge-requests/1/merge") }),
    call("UserSquash", { ...common, author: user, startSha: ours, endSha: theirs, commitMessage: message }),
  ]);
  const commits: string[] = [
    merged.commitId,
    squashed.squashSha,
    (await call("UserCherryPick", pick)).branchUpdate.commitId,
    (await call("UserRevert", pick)).branchUpdate.commitId,
    (await call("UserMergeBranch", [{ ...common, branch, commitId: theirs }, { apply: true }])).commitId,
    await commitFiles(caller, scene),
  ];
  await work.git("fetch", "-q", caller.urlOf(repository), ...commits);
  await work.git("-c", `gpg.program=${at("judge")}`, "-c", `gpg.ssh.allowedSignersFile=${at("signers")}`, "verify-commit", ...commits);
  const people = await work.git("log", "--no-walk", "--format=%an, %cn %ce", ...commits);
  expect(people.split("\n")).toEqual(commits.map(() => "Jane Doe, Server server@example.com"));
  expect(await work.git("cat-file", "commit", await commitFiles(caller, scene, false))).not.toMatch(/gpgsig|Server/);
  await until("no gpg-agent is left", () => agents().length === 0);
});

test.each(["ssh", "pgp"])("only true signatures of the current or a rotated key are the system's (%s)", async (kind) => {
  const before = await startNode(`signing_key = "${at(`old.${kind}`)}"`);
  const after = await startNode(`signing_key = "${at(`new.${kind}`)}"\nrotated_signing_keys = ["${at(`old.${kind}`)}"]`);
  await using scene = await partedRepo(before.caller);
  const { work } = scene;
  const old = await commitFiles(before.caller, scene);
  const current = await commitFiles(after.caller, { work, repository: await after.caller.publish(work) });
  await writeFile(at("forged"), `${await work.git("cat-file", "commit", current)}forged`, "latin1");
  const forged = await work.git("hash-object", "-w", "-tcommit", at("forged"));
  await work.git("branch", "forged", forged);
  const signers = async (caller: GitalyCaller, commitIds: string[]) => {
    const answers = await caller.messages("gitaly.CommitService/GetCommitSignatures", {
      repository: await caller.publish(work),
      commitIds,
    });
    return answers.filter(({ commitId }) => commitId).map(({ signer }) => signer);
  };
  expect(await signers(after.caller, [old, current, forged])).toEqual(["SIGNER_SYSTEM", "SIGNER_SYSTEM", "SIGNER_USER"]);
  const children = async () => (await before.metrics()).match(/command="(?:gpg|ssh-keygen)".*/g);
  const counted = await children();
  expect(counted).toHaveLength(1);
  expect(await signers(before.caller, [current])).toEqual(["SIGNER_USER"]);
  expect(await children()).toEqual(counted);
});

test.each([
  [committer, "Server"],
  ['committer_name = "Server"', "Jane Doe"],
])("a node without a key does not sign (%j)", async (settings, name) => {
  const { caller } = await startNode(`signing_key = ""\n${settings}`);
  await using scene = await partedRepo(caller);
  expect(await scene.work.git("log", "-1", "--format=%G? %cn", await commitFiles(caller, scene))).toBe(`N ${name}`);
});

test.each(["absent", "new.ssh.pub", "new.pgp.pub", "locked.ssh", "locked.pgp"])("a node does not start with the key %s", async (name) => {
  const fields = { key: "git.signing_key", path: at(name) };
  await expect(startNode(`signing_key = "${at(name)}"`)).rejects.toMatchObject({ code: "bad_config", fields });
});

test("only a node with a key needs its program", async () => {
  await symlink(execFileSync("/bin/sh", ["-c", "command -v git"], { encoding: "utf8" }).trim(), at("git"));
  vi.stubEnv("PATH", fixture.root);
  onTestFinished(() => void vi.unstubAllEnvs());
  await using _plain = await startGit();
  for (const [name, program] of Object.entries({ "new.ssh": "ssh-keygen", "new.pgp": "gpg-agent" })) {
    const message = expect.stringContaining("not installed");
    await expect(startGit({ rotatedSigningKeys: [at(name)] })).rejects.toMatchObject({ code: "bad_config", message, fields: { program } });
  }
});

test("the check before a start names the setting and the file of a bad key", async () => {
  const toml = `[git]\nsigning_key = "${at("locked.ssh")}"\n[[storage]]\nname = "default"\npath = "${fixture.root}"\n`;
  const results = await readAll(runChecks(fixture.config("checked", {}, {}, toml)));
  expect(results).toContainEqual({ name: "git", ok: false, message: expect.stringContaining(`git.signing_key = ${at("locked.ssh")}`) });
});
