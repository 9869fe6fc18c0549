import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { hash } from "bcrypt";
import { expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { runGit } from "../support/git/stock-git.ts";
import { createCertificate } from "../support/network/certificates.ts";
import { gitaly } from "../support/server/gitaly-process.ts";

const [page = ""] = readFileSync(join(packageRoot, "docs", "guides", "security.md"), "utf8").split("\n## TLS\n");

/** The code blocks of the page's first section in one language. */
function blocks(language: string): string[] {
  const found = page.matchAll(new RegExp(`^ *\`\`\`${language}\\n(.*?)^ *\`\`\`$`, "gms"));
  return Array.from(found, ([, block = ""]) => block.replace(/^ {3}/gm, ""));
}

test("the five steps of docs/guides/security.md open a node to a network, without --insecure", async () => {
  await using cluster = new ScratchCluster();
  const { root } = cluster;
  const file = join(root, "gitaly.toml");
  const { certificate, key } = createCertificate({ hosts: ["localhost", "127.0.0.1"] });
  let made: string[] = [];
  let https = "";
  let token = "";
  const local = (text: string) =>
    text
      .replaceAll("/etc/gitaly", root)
      .replaceAll("gitaly.toml", file)
      .replace("SECRET-FILE", join(root, "secret"))
      .replace("ada@git.example.com:8443", `ada:secret@${https}`)
      .replace("TOKEN@git.example.com:8443", `${token}@${https}`)
      .replace("git.example.com", "localhost")
      .replaceAll(/0\.0\.0\.0:\d+/g, "0.0.0.0:0");
  const trusting = { GIT_SSL_CAINFO: join(root, "node.crt") };
  const run = async (program = "", args: readonly string[]) => {
    // Not every machine has openssl and htpasswd.
    if (program === "openssl") {
      writeFileSync(join(root, "node.crt"), certificate);
      writeFileSync(join(root, "node.key"), key);
    } else if (program === "htpasswd") {
      writeFileSync(join(root, "users"), `ada:${(await hash("secret", 4)).replace("$2b$", "$2y$")}\n`);
    } else if (program === "git") {
      const clone = await runGit([...args, join(root, `clone-${token === "" ? "user" : "token"}`)], { env: trusting });
      expect(clone).toMatchObject({ code: 0 });
    } else if (args[0] === "keygen") {
      made = [...made, (await gitaly(args)).stdout.trim()];
    } else if (args[0] === "check") {
      const [secret = "", tokenKey = ""] = made;
      writeFileSync(join(root, "secret"), secret);
      writeFileSync(
        file,
        local(blocks("toml")[0] ?? "")
          .replace("SECRET", secret)
          .replace("KEY", tokenKey),
      );
      const { stdout } = await gitaly([...args, "--data-dir", join(root, "checked")]);
      expect(stdout).toContain(
        `1 user of ${join(root, "users")} may read and write every repository, whoever has a token only its repository`,
      );
      expect(stdout).toContain("gRPC over TLS on 0.0.0.0:0: anyone who reaches the port and knows auth.token may read");
      expect(stdout).toMatch(/tls: .* is for localhost, 127\.0\.0\.1 and expires on 2049-12-31/);
    } else if (args[0] === "serve") {
      const { facts } = await cluster.start("n1", args.slice(1));
      https = facts.https ?? "";
      const overTls = ["--addr", `https://${facts.grpcs}`, "--ca-file", join(root, "node.crt"), "--token-file", join(root, "secret")];
      expect(await gitaly(["repo", "create", "demo/app.git", ...overTls])).toMatchObject({ code: 0 });
    } else {
      expect(args.slice(0, 2)).toEqual(["token", "create"]);
      const { code, stdout } = await gitaly([...args, "--addr", `http://${cluster.nodes[0]?.facts.grpc}`]);
      expect(code).toBe(0);
      token = stdout.trim();
    }
  };
  for (const command of blocks("sh").join("").trim().split("\n")) {
    const [program, ...args] = local(command).split(" ");
    await run(program, args);
  }
  expect(token).toMatch(/^gitaly-token-1\.r\./);
  const [node] = cluster.nodes;
  expect((await runGit(["ls-remote", `https://${https}/demo/app.git`], { env: trusting })).code).not.toBe(0);
  expect(`${node?.output.stdout}${node?.output.stderr}`).not.toContain(token);
});
