import { execFileSync } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { chmod, mkdir, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";
import { filesOfProcesses } from "../../../support/base/process-files.ts";
import { readZip } from "../../../support/base/read-zip.ts";
import { until } from "../../../support/base/until.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/GetArchive";
const large = randomBytes(400_000);
const small = Buffer.from("a small file that git-lfs keeps");
const sha = (bytes: Uint8Array) => createHash("sha256").update(bytes).digest("hex");
const pointer = (oid: string, size: number) => `version https://git-lfs.github.com/spec/v1\noid sha256:${oid}\nsize ${size}\n`;

onEachKindOfNode((node) => {
  let work: TempRepo;
  let repository: RepositoryMessage;
  let commitId: string;
  beforeAll(async () => {
    work = await TempRepo.create();
    const at = (name: string) => join(work.dir, name);
    await mkdir(at(`dir/${"long".repeat(20)}/${"path".repeat(20)}`), { recursive: true });
    await writeFile(at(`dir/${"long".repeat(20)}/${"path".repeat(20)}/file`), "deep");
    await writeFile(Buffer.concat([Buffer.from(`${work.dir}/dir/`), Buffer.from("\xe9", "latin1")]), "odd name");
    await writeFile(at("dir/[a].txt"), "brackets");
    await writeFile(at("dir/a.txt"), "letter");
    await writeFile(at("caf\u00e9"), "text\n".repeat(1000));
    await writeFile(at("noise"), randomBytes(600_000));
    await writeFile(at("hidden"), "not in archives");
    await writeFile(at("facts"), "$Format:%H %D$\n");
    await writeFile(at(".gitattributes"), "hidden export-ignore\nfacts export-subst\n");
    await writeFile(at("script"), "run\n");
    await chmod(at("script"), 0o755);
    await symlink("dir/a.txt", at("link"));
    await writeFile(at("empty"), "");
    await work.git("add", "-A");
    await work.git("commit", "-q", "-m", "All");
    await work.git("tag", "v1");
    commitId = await work.git("rev-parse", "HEAD");
    repository = await node.publish(work);
  });
  afterAll(() => work[Symbol.asyncDispose]());

  const archive = async (request: object): Promise<Buffer> => {
    const messages = await node.messages(method, { repository, commitId, prefix: "p", ...request });
    return Buffer.concat(messages.map(({ data }: Message) => data));
  };
  const stock = (...args: string[]) => execFileSync("git", ["-C", work.dir, "archive", ...args], { maxBuffer: 1 << 26 });

  test("tar and zip as git makes them, and compressed tar", async () => {
    const tar = stock("--format=tar", "--prefix=p/", commitId);
    expect(tar.includes(`${commitId} HEAD -> main, tag: v1`)).toBe(true);
    expect((await archive({ format: "TAR" })).equals(tar)).toBe(true);
    expect(gunzipSync(await archive({ format: "TAR_GZ" })).equals(tar)).toBe(true);
    expect(execFileSync("bzip2", ["-dc"], { input: await archive({ format: "TAR_BZ2" }), maxBuffer: 1 << 26 }).equals(tar)).toBe(true);
    expect(readZip(await archive({ format: "ZIP" }))).toEqual(readZip(stock("--format=zip", "--prefix=p/", commitId)));
  });

  test("without large files, their option changes nothing but how a zip is packed", async () => {
    const includeLfsBlobs = true;
    expect((await archive({ format: "TAR", includeLfsBlobs })).equals(stock("--format=tar", "--prefix=p/", commitId))).toBe(true);
    const own = readZip(await archive({ format: "ZIP", includeLfsBlobs }));
    const expected = readZip(stock("--format=zip", "--prefix=p/", commitId));
    expect(own.comment).toBe(commitId);
    const plain = ({ path, content, modified }: (typeof own.files)[number]) => [path, content, modified];
    expect(own.files.map(plain)).toEqual(expected.files.map(plain));
    const modes = new Map(own.files.map(({ path, mode }) => [path, mode]));
    expect(["p/", "p/link", "p/script", "p/facts"].map((path) => modes.get(path))).toEqual([0o040755, 0o120777, 0o100755, 0o100644]);
  });

  test("a path, exclusions, and a path that is left out of the names", async () => {
    const paths = async (request: object) => readZip(await archive({ ...request })).files.map(({ path }) => path);
    const path = Buffer.from("dir/");
    expect(await paths({ path: Buffer.from("dir/[a].txt") })).toEqual(["p/", "p/dir/", "p/dir/[a].txt"]);
    const exclude = [Buffer.from(`dir/${"long".repeat(20)}`), Buffer.from("dir/[a].txt")];
    expect(await paths({ path, exclude })).toEqual(["p/", "p/dir/", "p/dir/a.txt", "p/dir/\xe9"]);
    expect(await paths({ path, exclude, elidePath: true })).toEqual(["p/", "p/a.txt", "p/\xe9"]);
  });

  test("large files replace their pointers, in every format", async () => {
    await using other = await TempRepo.create();
    const unknown = pointer("1".repeat(64), 5);
    await other.commit("large.bin", pointer(sha(large), large.length));
    await other.commit("small.bin", pointer(sha(small), small.length));
    await other.commit("unknown.bin", unknown);
    const request = { repository: await node.publish(other), commitId: "main", includeLfsBlobs: true };
    for (const content of [large, small]) {
      const url = `${node.urlOf(request.repository)}/info/lfs/uploads/${sha(content)}/${content.length}`;
      expect((await fetch(url, { method: "PUT", body: content })).status).toBe(200);
    }
    const expected = new Map([
      ["p/large.bin", sha(large)],
      ["p/small.bin", sha(small)],
      ["p/unknown.bin", sha(Buffer.from(unknown))],
    ]);
    const { files } = readZip(await archive({ ...request, format: "ZIP" }));
    expect(new Map(files.slice(1).map(({ path, content }) => [path, sha(Buffer.from(content, "latin1"))]))).toEqual(expected);
    const tar = await archive({ ...request, format: "TAR" });
    for (const [path, digest] of expected) expect(sha(execFileSync("tar", ["-xO", path], { input: tar }))).toBe(digest);
    expect(tar.length % 10_240).toBe(0);
  });

  test("errors", async () => {
    const failure = async (request: object) => (await node.failure(method, { repository, commitId, ...request })).code;
    expect(await failure({ commitId: "" })).toBe(status.INVALID_ARGUMENT);
    expect(await failure({ format: 9 })).toBe(status.INVALID_ARGUMENT);
    expect(await failure({ path: Buffer.from("../x") })).toBe(status.INVALID_ARGUMENT);
    expect(await failure({ path: Buffer.from("none") })).toBe(status.FAILED_PRECONDITION);
    expect(await failure({ exclude: [Buffer.from("none")] })).toBe(status.FAILED_PRECONDITION);
    expect(await failure({ path: Buffer.from("dir"), exclude: [Buffer.from("script")], elidePath: true })).toBe(status.INVALID_ARGUMENT);
    expect(await failure({ path: Buffer.from("script"), elidePath: true })).toBe(status.FAILED_PRECONDITION);
    expect(await failure({ repository: await node.create() })).toBe(status.FAILED_PRECONDITION);
  });

  test("a push during a call changes nothing", async () => {
    await using other = await TempRepo.create();
    const commit = await other.commit("noise", randomBytes(8_000_000));
    const target = await node.publish(other);
    const expected = execFileSync("git", ["-C", other.dir, "archive", "--prefix=p/", commit], { maxBuffer: 1 << 26 });
    const empty = await other.git("commit-tree", "-m", "Nothing", await other.git("hash-object", "-t", "tree", "-w", "/dev/null"));
    const push = () => other.git("push", "-q", node.urlOf(target), `+${empty}:refs/heads/main`);
    const request = { repository: target, commitId: commit, prefix: "p", format: "TAR" };
    const messages = await node.messagesAround(method, request, push);
    expect(Buffer.concat(messages.map(({ data }: Message) => data)).equals(expected)).toBe(true);
  });

  test("a cancelled call leaves no child", async () => {
    await using other = await TempRepo.create();
    const commit = await other.commit("noise", randomBytes(8_000_000));
    const request = { repository: await node.publish(other), commitId: commit, includeLfsBlobs: true };
    for (const format of ["TAR_GZ", "TAR_BZ2", "ZIP"]) {
      const cancel = await node.hold(method, { ...request, format });
      expect(filesOfProcesses("cmdline")).toContain(commit);
      cancel();
      await until("the child has ended", () => !filesOfProcesses("cmdline").includes(commit));
    }
  });
});
