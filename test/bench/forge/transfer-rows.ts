import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { encodePktString } from "../../../src/git/protocol/pkt-line.ts";
import { jane } from "../../support/grpc/operation-user.ts";
import type { ApiServer, Response } from "./api-server.ts";
import type { GitRun, Row, Trial } from "./row.ts";
import type { Samples } from "./samples.ts";

const identity = ["-c", "user.name=Bench", "-c", "user.email=bench@example.com"];

/** Clones, fetches and writes. The commits to push are made in `samples.dir`. */
export function transferRows(samples: Samples): readonly Row[] {
  const git = gitIn(samples);
  const tips = [...new Set(git(["rev-parse", "--branches", "--tags"]).toString().trim().split("\n"))];
  // Each clone wants one more commit, so that no cached response fits.
  const clone = (...more: string[]) => fetch([...tips, samples.commit()], more);
  const sameClone = clone();
  const incremental = () => {
    const { oid, before } = samples.recent(Math.min(20, samples.mainline.length - 1));
    return fetch([oid], ["thin-pack", `have ${before}`]);
  };
  const push = () => pushOf(samples);
  return [
    { name: "clone", count: 3, warmUp: 0, next: () => clone() },
    { name: "clone, the same again", count: 3, warmUp: 1, next: () => sameClone },
    { name: "clone of depth 1", count: 3, warmUp: 0, next: () => fetch([samples.recent().oid], ["deepen 1"]) },
    { name: "clone without blobs", count: 3, warmUp: 0, next: () => clone("filter blob:none") },
    { name: "fetch of 20 merges", count: 15, warmUp: 5, next: incremental },
    { name: "push of one commit", count: 20, next: push },
    { name: "16 pushes at once", count: 5, warmUp: 1, next: () => atOnce(Array.from({ length: 16 }, push)) },
    { name: "UserCommitFiles", count: 15, next: () => commitFile(samples) },
  ];
}

function gitIn({ dir }: Samples): (args: readonly string[], input?: string) => Buffer {
  return (args, input = "") => execFileSync("git", ["-C", dir, ...identity, ...args], { input });
}

function fetch(wants: readonly string[], more: readonly string[]): Trial {
  const args = ["ofs-delta", "no-progress", ...wants.map((oid) => `want ${oid}`), ...more, "done"];
  const command = `${encodePktString("command=fetch\n")}0001${args.map((arg) => encodePktString(`${arg}\n`)).join("")}0000`;
  const run = { args: ["-c", "uploadpack.allowFilter=true", "upload-pack", "--stateless-rpc", "."], input: command };
  // For a fetch with `have` lines, git may or may not leave out objects that the client has.
  const isExact = !more.some((arg) => arg.startsWith("have"));
  return { send: (server) => server.fetch(command), git: [run], compared: ({ objects }) => (isExact ? objects : objects > 0) };
}

/** Pushes a commit that adds a file to the default branch, as a new branch. */
export function pushOf(samples: Samples): Trial {
  const git = gitIn(samples);
  const text = (args: readonly string[], input?: string) => git(args, input).toString().trim();
  const [name, parent] = [randomUUID(), samples.mainline[0] as string];
  const blob = text(["hash-object", "-w", "--stdin"], `${name}\n`);
  const tree = text(["mktree"], `${text(["ls-tree", parent])}\n100644 blob ${blob}\t${name}\n`);
  const oid = text(["commit-tree", "-p", parent, "-m", name, tree]);
  const pack = git(["pack-objects", "--revs", "--thin", "--stdout", "--quiet"], `${oid}\n^${parent}\n`);
  const command = encodePktString(`${"0".repeat(oid.length)} ${oid} refs/heads/${name}\0report-status side-band-64k`);
  const data = Buffer.concat([Buffer.from(`${command}0000`), pack]);
  const header = { glId: jane.glId, glUsername: jane.glUsername, glRepository: "project-1" };
  return {
    send: (server) => server.stream("SmartHTTPService/PostReceivePack", [{ repository: server.repository, ...header }, { data }]),
    git: [{ args: ["-c", "receive.fsckObjects=true", "-c", "gc.auto=0", "receive-pack", "--stateless-rpc", "."], input: data }],
    compared: (response) => {
      if (!response["data"].includes(`ok refs/heads/${name}`)) throw new Error(`the push failed: ${response["data"]}`);
    },
  };
}

function atOnce(trials: readonly Trial[]): Trial {
  return {
    git: trials.flatMap(({ git }) => git),
    isConcurrent: true,
    send: async (server) => {
      const responses = await Promise.all(trials.map(({ send }) => send(server)));
      return () => ({ all: responses.map((decode, at) => trials[at]?.compared?.(decode())) });
    },
  };
}

function commitFile(samples: Samples): Trial {
  const [name, path, { oid: parent }] = [randomUUID(), samples.file(), samples.recent()];
  const header = { user: jane, branchName: Buffer.from(name), commitMessage: Buffer.from(name), startSha: parent };
  const send = (server: ApiServer) =>
    server.stream("OperationService/UserCommitFiles", [
      { header: { repository: server.repository, ...header, timestamp: { seconds: 1_700_000_000 } } },
      { action: { header: { action: "UPDATE", filePath: Buffer.from(path) } } },
      { action: { content: Buffer.from(name) } },
    ]);
  const data = `data ${name.length}\n${name}\n`;
  const input = `commit refs/heads/${name}\ncommitter B <b@example.com> 1700000000 +0000\n${data}from ${parent}\nM 644 inline ${path}\n${data}`;
  const run: GitRun = { args: ["fast-import", "--quiet"], input };
  return { send, git: [run], compared: ({ branchUpdate }: Response) => branchUpdate.commitId };
}
