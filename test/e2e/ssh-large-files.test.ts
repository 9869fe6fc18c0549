import { randomBytes } from "node:crypto";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { GitLfsUser, gitLfsMissing } from "../support/lfs/git-lfs.ts";
import { hasSshd, startSshServer } from "../support/network/ssh-server.ts";
import { gitaly, removeDataDirs, startGitaly, withoutDatabase } from "../support/server/gitaly-process.ts";

const missing = hasSshd ? gitLfsMissing() : "OpenSSH's server is not installed";
if (missing !== undefined) process.stdout.write(`ssh-large-files: skipped: ${missing}\n`);

test.skipIf(missing !== undefined)("git-lfs moves files for somebody who has nothing but a key of SSH", async () => {
  const root = mkdtempSync(join(tmpdir(), "ssh-lfs-"));
  try {
    writeFileSync(join(root, "token"), "a secret\n");
    await using node = startGitaly(join(root, "node"), [], {
      ...withoutDatabase,
      GITALY_AUTH_TOKEN: "a secret",
      GITALY_HTTP_TOKEN_KEYS: randomBytes(32).toString("base64"),
    });
    const at = ["--addr", `http://${(await node.ready()).grpc}`, "--token-file", join(root, "token")];
    expect(await gitaly(["repo", "create", "group/app.git", ...at])).toMatchObject({ code: 0 });
    const shell = [`'${process.execPath}'`, `'${join(packageRoot, "cmd", "gitaly", "gitaly.js")}'`, "ssh-shell --user ada", ...at].join(
      " ",
    );
    await using server = await startSshServer(root, { ada: shell });
    const user = new GitLfsUser(join(root, "home"), "ada");
    const [source, clone] = [join(root, "source"), join(root, "clone")];
    await user.init(source, `${server.url}/group/app.git`);
    await user.commit(source, "a.bin", randomBytes(100_000));
    const env = server.env("ada");
    expect(await user.run(source, ["push", "origin", "main"], { env })).toMatchObject({ code: 0 });
    expect(await user.run(root, ["clone", `${server.url}/group/app.git`, clone], { env })).toMatchObject({ code: 0 });
    expect(readFileSync(join(clone, "a.bin")).equals(readFileSync(join(source, "a.bin")))).toBe(true);
  } finally {
    await removeDataDirs(root);
  }
});
