import { randomBytes } from "node:crypto";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { neverAborted } from "../../../src/base/index.ts";
import type { Git, PushReport } from "../../../src/git/index.ts";
import { encodePkt, flushPkt, PktReader } from "../../../src/git/protocol/pkt-line.ts";
import { type Commit, FixtureWrite } from "./fixture-write.ts";
import { GitFixture } from "./git-fixture.ts";
import { GitHttpFront } from "./git-http-front.ts";
import { TempRepo } from "./temp-repo.ts";

/** A served repository, and a work tree that pushes to it. */
export interface PushBench extends AsyncDisposable {
  readonly fixture: GitFixture;
  readonly front: GitHttpFront;
  readonly work: TempRepo;
  readonly tip: string;
}

/** Makes a repository with one commit on `main`, which was pushed from a work tree. The repository is the origin of the work tree. */
export async function pushBench(git: Git, objectFormat: "sha1" | "sha256" = "sha1"): Promise<PushBench> {
  const fixture = await GitFixture.create({ objectFormat });
  const front = await GitHttpFront.start(git, fixture);
  const work = await TempRepo.create({ objectFormat });
  const tip = await work.commit("a.txt", "one\n");
  await work.git("remote", "add", "origin", front.url);
  await work.git("push", "-q", "origin", "main");
  return {
    fixture,
    front,
    work,
    tip,
    [Symbol.asyncDispose]: async () => {
      await front[Symbol.asyncDispose]();
      await work[Symbol.asyncDispose]();
      await fixture[Symbol.asyncDispose]();
    },
  };
}

export interface RawPush {
  readonly commands: readonly string[];
  readonly capabilities?: string;
  readonly shallow?: readonly string[];
  readonly pack?: Uint8Array;
  readonly repair?: () => Promise<boolean>;
  readonly onReport?: (report: PushReport) => void;
}

/** Sends a push that a git client might refuse to send. Returns the lines of the report. */
export async function rawPush(git: Git, fixture: GitFixture, push: RawPush, publish?: Commit): Promise<string[]> {
  const quarantineDir = await mkdtemp(join(tmpdir(), "gitaly-test-quarantine-"));
  let isRead = false;
  try {
    const body = (async function* () {
      for (const oid of push.shallow ?? []) yield encodePkt(`shallow ${oid}\n`);
      const caps = `\0${push.capabilities ?? "report-status"}`;
      for (const [index, command] of push.commands.entries()) yield encodePkt(`${command}${index === 0 ? caps : ""}`);
      yield flushPkt;
      if (push.pack) yield push.pack;
      isRead = true;
    })();
    const write = new FixtureWrite(git, fixture, quarantineDir, publish);
    if (push.repair) write.repair = push.repair;
    const answer = write.receivePack(body, neverAborted, push.onReport && { onReport: push.onReport });
    const reader = new PktReader({ maxBytes: 1 << 20 }, answer);
    const lines: string[] = [];
    for (let pkt = await reader.next(); pkt?.type === "data"; pkt = await reader.next()) lines.push(pkt.payload.toString("latin1").trim());
    // A client reads the report only after it has sent everything.
    if (!isRead) throw new Error("the push was not read to its end");
    return lines;
  } finally {
    await rm(quarantineDir, { recursive: true, force: true });
  }
}

/** Stores an object with any content, even if git finds it invalid. Returns its id. */
export async function writeObject(repo: TempRepo, type: "commit" | "tree", content: string | Uint8Array): Promise<string> {
  await writeFile(join(repo.dir, "raw"), content);
  return await repo.git("hash-object", "-t", type, "-w", "--literally", "raw");
}

/** A pack of exactly these objects. */
export async function packOf(repo: TempRepo, ...oids: string[]): Promise<Buffer> {
  const name = `pack-${randomBytes(4).toString("hex")}`;
  await repo.git("-c", `alias.p=!printf '${oids.map((oid) => `${oid}\\n`).join("")}' | git pack-objects -q --stdout >${name}`, "p");
  return await readFile(join(repo.dir, name));
}
