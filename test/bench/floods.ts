import { randomBytes } from "node:crypto";
import { mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { Agent, get } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { hash } from "bcrypt";
import { processorMs } from "../support/base/processor-time.ts";
import { makeHistory } from "../support/git/history.ts";
import { git } from "../support/git/stock-git.ts";
import { basic } from "../support/policy/http-users.ts";
import { gitaly, removeDataDirs, startGitaly, withoutKeptAnswers } from "../support/server/gitaly-process.ts";
import { type Figure, pairwise, timed } from "./figures.ts";

interface Options {
  readonly commits: number;
  readonly rounds: number;
  readonly requestsPerSecond: number;
}

const path = "bench/app.git";
const stepMs = 10;

/** How much a flood of wrong passwords slows a clone down, beside one of health requests. */
export async function* benchFloods({ commits, rounds, requestsPerSecond }: Options): AsyncGenerator<Figure> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  try {
    const users = join(root, "users");
    writeFileSync(users, `ada:${await hash("secret", 10)}\n`);
    const env = { ...withoutKeptAnswers, GITALY_HTTP_AUTH: "basic", GITALY_HTTP_PASSWORD_FILE: users };
    await using node = startGitaly(join(root, "node"), [], env);
    const { http, grpc, pid } = await node.ready();
    await gitaly(["repo", "create", path, "--addr", `http://${grpc}`]);
    const url = `http://ada:secret@${http}/${path}`;
    const source = join(root, "source");
    makeHistory(source, commits);
    await git("-C", source, "push", "--quiet", url, "--all");

    const clone = async () => {
      const target = join(root, "clone");
      const ms = await timed(() => git("clone", "--quiet", "--bare", url, target));
      await rm(target, { recursive: true });
      return ms;
    };
    const agent = new Agent({ keepAlive: true, maxSockets: 64 });
    const ask = (target: string, headers = {}) =>
      new Promise<void>((resolve) => {
        const asked = get(`http://${http}${target}`, { agent, headers }, (response) => response.resume().on("close", resolve));
        asked.on("error", () => resolve());
      });
    const wrong = () => ask(`/${path}/info/refs?service=git-upload-pack`, { authorization: basic("ada", randomBytes(9).toString("hex")) });
    const healthy = () => ask("/-/health");

    const cloneDuring = async (send: () => Promise<void>) => {
      const flood = setInterval(() => {
        for (let i = 0; i < (requestsPerSecond * stepMs) / 1000; i++) void send();
      }, stepMs);
      try {
        return await clone();
      } finally {
        clearInterval(flood);
      }
    };
    const times = await pairwise(
      rounds,
      () => cloneDuring(wrong),
      () => cloneDuring(healthy),
    );
    const peerName = "health requests";
    yield { name: `clone in ${requestsPerSecond} wrong passwords/s`, unit: "ms", ...times, peerName, aim: "<= 1.1" };

    const processorTime = async (send: () => Promise<void>) => {
      const beforeMs = processorMs(pid);
      for (let sent = 0; sent < requestsPerSecond; sent += 20) await Promise.all(Array.from({ length: 20 }, send));
      return processorMs(pid) - beforeMs;
    };
    const processor = await pairwise(
      rounds,
      () => processorTime(wrong),
      () => processorTime(healthy),
    );
    yield { name: `node's CPU time for ${requestsPerSecond} of them`, unit: "ms", ...processor, peerName, aim: "none" };
    agent.destroy();
  } finally {
    await removeDataDirs(root);
  }
}
