import { expect, test } from "vitest";
import { CodedError } from "../../../src/base/index.ts";
import { parseGitCommand, parseLfsCommand } from "../../../src/cli/ssh-shell/git-command.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { fakeConnect } from "../../support/cli/fake-cluster.ts";

test.each([
  ["git-upload-pack 'group/app.git'", "upload-pack", "group/app.git"],
  ["git upload-pack '/group/app.git'", "upload-pack", "group/app.git"],
  ["git-receive-pack 'it'\\''s here'\\!'.git'", "receive-pack", "it's here!.git"],
  ["git-upload-pack '/app/'", "upload-pack", "app"],
  ["git-upload-archive app.git", "upload-archive", "app.git"],
])("%s is a command of git", (line, program, path) => {
  expect(parseGitCommand(line)).toEqual({ program, path });
});

test.each(["", "ls", "git-upload-pack", "git-upload-pack ''", "git-upload-pack 'a' 'b'", "git-upload-pack a; id", "xgit-upload-pack 'a'"])(
  "%j is none",
  (line) => {
    expect(parseGitCommand(line)).toBeUndefined();
  },
);

test.each([
  ["git-lfs-authenticate group/app.git download", { path: "group/app.git", write: false }],
  ["git-lfs-authenticate '/a b.git' upload", { path: "a b.git", write: true }],
  [`git-lfs-authenticate a.git upload ${"0".repeat(64)}`, { path: "a.git", write: true }],
  ["git-lfs-authenticate a.git", undefined],
  ["git-lfs-authenticate a.git; id upload", undefined],
  ["git-lfs-transfer a.git upload", undefined],
])("%s asks for large files of %j", (line, expected) => {
  expect(parseLfsCommand(line)).toEqual(expected);
});

test("git-lfs learns where the files are and what to show there", async () => {
  const authenticateLargeFiles = async (request: unknown, options?: { readonly metadata?: unknown }) => {
    expect([request, options?.metadata]).toEqual([
      { repository: { storageName: "default", relativePath: "a.git" }, write: true },
      { "gitaly-ssh-user": "ada" },
    ]);
    return { authorization: "Basic x", lifetimeMs: "3600000" };
  };
  const env = { SSH_ORIGINAL_COMMAND: "git-lfs-authenticate a.git upload" };
  const { code, stdout } = await runFakeCli(["ssh-shell", "--user", "ada"], {
    deps: { connect: fakeConnect({ cluster: { authenticateLargeFiles } }) },
    env,
  });
  expect(code).toBe(0);
  expect(JSON.parse(stdout)).toEqual({
    href: expect.stringMatching(/^http.*\/a\.git\/info\/lfs$/),
    header: { Authorization: "Basic x" },
    expires_in: 3600,
  });
});

test("the node hears who the user is, what git says, and where from; the exit status is git's", async () => {
  const heard: unknown[] = [];
  const connect = fakeConnect({
    ssh: {
      sshReceivePack: async function* (requests, { metadata }) {
        heard.push(metadata);
        for await (const request of requests) heard.push(request);
        yield { stdout: Buffer.from("refs"), stderr: Buffer.from("oh"), exitStatus: null };
        yield { stdout: Buffer.alloc(0), stderr: Buffer.alloc(0), exitStatus: { value: 3 } };
      },
    },
  });
  const env = { SSH_ORIGINAL_COMMAND: "git-receive-pack 'a.git'", SSH_CONNECTION: "10.0.0.7 50000 10.0.0.1 22", GIT_PROTOCOL: "version=2" };
  const result = await runFakeCli(["ssh-shell", "--user", "Åsa"], { deps: { connect }, env, stdin: [Buffer.from("PACK")] });
  expect(result).toEqual({ code: 3, stdout: "refs", stderr: "oh" });
  expect(heard).toEqual([
    { "gitaly-ssh-user": "%C3%85sa", remote_ip: "10.0.0.7" },
    { repository: { storageName: "default", relativePath: "a.git" }, gitProtocol: "version=2", glId: "Åsa" },
    { stdin: Buffer.from("PACK") },
  ]);
});

test("whoever wants a shell gets a sentence", async () => {
  const { code, stderr } = await runFakeCli("ssh-shell --user ada");
  expect([code, stderr]).toEqual([1, expect.stringContaining("hello ada")]);
});

test.each([
  [new CodedError("unauthenticated", "authentication required"), /refuses the token of ssh-shell\nhint: .*GITALY_CONFIG_FILE/],
  [
    new CodedError("permission_denied", "permission denied: wrong hmac signature"),
    /refuses the token of ssh-shell\nhint: .*auth\.token_file/,
  ],
  [new CodedError("permission_denied", "the node does not know this user"), /^gitaly: the node does not know this user\n$/],
])("the user learns whether the token or the user is refused: %s", async (error, text) => {
  const connect = fakeConnect({ cluster: { authenticateLargeFiles: () => Promise.reject(error) } });
  const env = { SSH_ORIGINAL_COMMAND: "git-lfs-authenticate a.git upload" };
  const { code, stderr } = await runFakeCli("ssh-shell --user ada", { deps: { connect }, env });
  expect([code, stderr]).toEqual([1, expect.stringMatching(text)]);
});
