import { execFileSync } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { loadConfig } from "../../../src/config/index.ts";
import { loadCertificateFiles } from "../../../src/network/certificate-files.ts";
import { readPasswords } from "../../../src/policy/auth/index.ts";
import { gitlabOptions } from "../../../src/server/open-hooks.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { configInput } from "../../support/config/config-input.ts";
import { savedForms } from "../../support/config/saved-files.ts";
import { startGit } from "../../support/git/git-fixture-start.ts";
import { TlsFiles } from "../../support/network/tls-files.ts";

test.each(Object.entries(savedForms))("users, secret, certificate and key files may have %s", async (_, save) => {
  await using dir = await tempDir();
  const saved = async (name: string, text: string) => {
    await writeFile(join(dir.path, name), save(text));
    return join(dir.path, name);
  };
  const hash = `$2y$05$${"a".repeat(53)}`;
  const users = await readPasswords(await saved("users", `zoë:${hash}\nbob:${hash}\n`));
  expect([[...users.hashes.keys()], users.badLines]).toEqual([["zoë", "bob"], []]);

  const toml = `gitlab = { url = "http://gitlab.test", secret_file = "${await saved("secret", "shared\n")}" }`;
  const { gitlab } = loadConfig(configInput({ toml }));
  expect(gitlab && (await gitlabOptions(gitlab)).secret).toMatch(/^shared\n+$/);

  const tls = await TlsFiles.create(dir.path);
  const { certificate, key } = tls.issue();
  const paths = { certificatePath: await saved("crt", certificate), keyPath: await saved("key", key) };
  expect((await loadCertificateFiles({ ...tls.options, ...paths })).cert?.trim()).toBe(certificate.trim());

  const sshKey = join(dir.path, "ssh");
  execFileSync("ssh-keygen", ["-q", "-ted25519", "-N", "", "-C", "", "-f", sshKey]);
  await using git = await startGit({ signingKey: await saved("signing", await readFile(sshKey, "utf8")) });
  expect(await git.signer.sign(Buffer.from("text"), neverAborted)).toContain("BEGIN SSH SIGNATURE");
});
