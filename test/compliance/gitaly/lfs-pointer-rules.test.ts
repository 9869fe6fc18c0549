import { createHash } from "node:crypto";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { forUsersOfEachNode } from "../../support/cli/user-scene.ts";

const content = "the content of the LFS object";
const oid = createHash("sha256").update(content).digest("hex");
const lines = ["version https://git-lfs.github.com/spec/v1", `oid sha256:${oid}`, `size ${content.length}`, ""];

forUsersOfEachNode((open) => {
  test.each([
    ["a pointer of more than 200 bytes", lines.join("\r\n".repeat(30)), true],
    ["a pointer followed by text", `${lines.join("\n")}is an example\n`, false],
  ])("pages and archives read %s as git-lfs does, and the blob RPCs as Gitaly does", async (_, text, isPointer) => {
    await using scene = await open();
    const { node } = scene;
    const repository = await scene.publish(await scene.init("work", { file: text }));
    const url = node.urlOf(repository);
    await fetch(`${url}/info/lfs/uploads/${oid}/${content.length}`, { method: "PUT", body: content });
    const expected = isPointer ? content : text;

    expect(await (await fetch(`${url}/-/raw/main/file`)).text()).toBe(expected);
    const download = await fetch(`${url}/-/archive/main.tar.gz`);
    expect(gunzipSync(await download.arrayBuffer()).includes(expected)).toBe(true);
    const request = { repository, commitId: "main", format: "TAR", includeLfsBlobs: true };
    const parts = await node.messages("gitaly.RepositoryService/GetArchive", request);
    expect(Buffer.concat(parts.map(({ data }) => data)).includes(expected)).toBe(true);
    const listed = await node.messages("gitaly.BlobService/ListLFSPointers", { repository, revisions: ["main"] });
    expect(listed.flatMap(({ lfsPointers }) => lfsPointers)).toHaveLength(isPointer ? 0 : 1);
  });
});
