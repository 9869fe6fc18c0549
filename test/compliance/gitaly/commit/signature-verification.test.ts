import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";
import { agentFlags } from "../../../../src/git/processes/command-table.ts";
import { writeCommit } from "../../../support/git/history-repo.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.CommitService/GetCommitSignatures";
const seconds = 1_700_000_000;

let work: TempRepo;
const keys: Record<string, { fingerprint: string; armored: Buffer }> = {};
const commits: Record<string, string> = {};

beforeAll(async () => {
  work = await TempRepo.create();
  const dir = join(work.dir, ".git");
  const home = `--homedir=${dir}`;
  const agent = spawn("gpg-agent", [home, "--s2k-count=65536", ...agentFlags], { detached: true });
  const gpg = (args: string[], input = "") =>
    execFileSync("gpg", [home, "--batch", "--pinentry-mode=loopback", "--passphrase=", `--faked-system-time=${seconds}!`, ...args], {
      input,
      stdio: "pipe",
    });
  const signedCommit = async (name: string, sign: (text: string) => Buffer) => {
    const commit = { message: `${name}\n`, minute: 1 };
    const text = `${await work.git("cat-file", "commit", await writeCommit(work, commit))}\n`;
    const headers = `gpgsig ${String(sign(text)).trim().replaceAll("\n", "\n ")}\n`;
    commits[name] = await writeCommit(work, { ...commit, headers });
    await work.git("update-ref", `refs/heads/${name}`, commits[name]);
  };
  try {
    await once(agent.stdout, "data");
    for (const name of ["main", "expired", "revoked"]) {
      gpg(["--quick-generate-key", name, "ed25519", "sign", name === "expired" ? "1d" : "never"]);
      const fingerprint = /^fpr:+(\w+):/m.exec(String(gpg(["--with-colons", "--list-keys", name])))?.[1] ?? "";
      await signedCommit(name, (text) => gpg(["--armor", "--local-user", name, "--detach-sign"], text));
      const revocation = (await readFile(join(dir, "openpgp-revocs.d", `${fingerprint}.rev`), "utf8")).replace(":-----", "-----");
      if (name === "revoked") gpg(["--import"], revocation);
      keys[name] = { fingerprint, armored: gpg(["--armor", "--export", name]) };
    }
    await signedCommit("copied", () => gpg(["--armor", "--local-user", "main", "--detach-sign"], "another text"));
    await signedCommit("inline", () => gpg(["--armor", "--local-user", "main", "--sign"], "another text"));
  } finally {
    agent.stdin.end();
    await once(agent, "close");
  }
});
afterAll(() => work[Symbol.asyncDispose]());

onEachKindOfNode((node) => {
  test("GetCommitSignatures reports a signature's claims, and verifies it against the given keys", async () => {
    const repository = await node.publish(work);
    const read = async (names: string[], verificationKeys: unknown[]) =>
      (await node.messages(method, { repository, commitIds: names.map((name) => commits[name]), verificationKeys })).filter(
        ({ commitId }) => commitId,
      );
    const { fingerprint } = keys["main"] ?? {};
    expect(await read(["main"], [])).toMatchObject([
      {
        signatureType: "PGP",
        signingKeyFingerprint: fingerprint,
        signatureTime: { seconds: String(seconds) },
        verification: "VERIFICATION_UNSPECIFIED",
      },
    ]);

    const malformed = Buffer.from("-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nAAAA");
    const all = [malformed, ...Object.values(keys).map(({ armored }) => armored)];
    const results = await read(["main", "expired", "revoked", "copied", "inline"], all);
    expect(results.map(({ verification, verifiedKeyFingerprint }) => [verification, verifiedKeyFingerprint])).toEqual([
      ["VERIFICATION_VERIFIED", fingerprint],
      ["VERIFICATION_EXPIRED_KEY", ""],
      ["VERIFICATION_REVOKED_KEY", ""],
      ["VERIFICATION_UNVERIFIED", ""],
      ["VERIFICATION_UNVERIFIED", ""],
    ]);
    for (const key of [malformed, keys["expired"]?.armored]) {
      expect(await read(["main"], [key])).toMatchObject([{ verification: "VERIFICATION_UNVERIFIED" }]);
    }
    const tooMany = { repository, commitIds: [commits["main"]], verificationKeys: Array(257).fill(malformed) };
    expect((await node.failure(method, tooMany)).code).toBe(status.INVALID_ARGUMENT);
  });
});
