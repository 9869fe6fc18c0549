import { randomBytes } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { tempDir } from "../support/base/temp-dir.ts";
import { until } from "../support/base/until.ts";
import { GitLfsUser, gitLfsMissing } from "../support/lfs/git-lfs.ts";
import { startTcpFront } from "../support/network/tcp-front.ts";
import { peerSuite } from "../support/project/peer-suite.ts";

/** A running node with large files. */
export interface LargeFileScene extends AsyncDisposable {
  /** The root URL of the node. */
  readonly url: string;
  create(path: string): Promise<void>;
  /** Whether files go through the node, which can then continue an upload. */
  readonly throughNode: boolean;
  /** Where the node keeps files that have not arrived completely. */
  readonly inboxDir: string;
}

/** Vitest would compare large buffers byte by byte, for minutes. */
const sameFile = (a: string, b: string) => readFileSync(a).equals(readFileSync(b));

function largestFile(dir: string): number {
  return existsSync(dir) ? Math.max(0, ...readdirSync(dir).map((name) => statSync(join(dir, name)).size)) : 0;
}

/** What people do with git-lfs, as tests with the real client. */
export function largeFileCompliance(name: string, open: () => Promise<LargeFileScene>): void {
  const { missing, required } = peerSuite(`git-lfs against ${name}`, gitLfsMissing());
  if (missing !== undefined && required) {
    test("git-lfs is installed", () => {
      expect(missing).toBeUndefined();
    });
  }

  describe.skipIf(missing !== undefined)(`git-lfs against ${name}`, () => {
    let scene: LargeFileScene;
    let root: string;
    let ada: GitLfsUser;
    let bob: GitLfsUser;
    beforeAll(async () => {
      scene = await open();
      const dir = await tempDir();
      root = dir.path;
      const settings = [`[lfs "${scene.url}/"]`, "access = basic", "locksverify = true"];
      ada = new GitLfsUser(join(root, "ada"), "ada", settings);
      bob = new GitLfsUser(join(root, "bob"), "bob", settings);
      return async () => await dir[Symbol.asyncDispose]();
    }, 240_000);
    afterAll(async () => await scene?.[Symbol.asyncDispose](), 60_000);

    test("a pushed file is in every clone, also by a URL without .git, and passes git lfs fsck", async () => {
      await scene.create("team/app.git");
      await scene.create("team/plain");
      const content = randomBytes(3_000_001);
      for (const path of ["team/app.git", "team/plain"]) {
        const source = join(root, path, "source");
        await ada.init(source, `${scene.url}/${path}`);
        await ada.commit(source, "a.bin", content);
        await ada.git(source, "push", "--quiet", "origin", "main");
        await bob.git(root, "clone", "--quiet", `${scene.url}/${path}`, join(root, path, "clone"));
        expect(readFileSync(join(root, path, "clone", "a.bin")).equals(content)).toBe(true);
        expect(await bob.git(join(root, path, "clone"), "lfs", "fsck")).toContain("OK");
      }
    });

    test("a file that was never uploaded is reported by name, and a later push of it mends the clone", async () => {
      await scene.create("lost.git");
      const url = `${scene.url}/lost.git`;
      const [source, clone] = [join(root, "lost"), join(root, "lost-clone")];
      await ada.init(source, url);
      await ada.commit(source, "a.bin", randomBytes(1000));
      // Without the hook, only the pointer is pushed.
      await ada.git(source, "push", "--quiet", "--no-verify", "origin", "main");
      const cloned = await bob.run(root, ["clone", "--quiet", url, clone]);
      expect(cloned.code).not.toBe(0);
      expect(cloned.stderr).toContain("the server does not have this LFS object; whoever has it can run: git lfs push --all");
      await ada.git(source, "lfs", "push", "--all", "origin");
      await bob.git(clone, "restore", "--source=HEAD", ":/");
      expect(sameFile(join(clone, "a.bin"), join(source, "a.bin"))).toBe(true);
    });

    test("a locked file can be pushed by its owner alone, until the lock is removed", async () => {
      await scene.create("locked.git");
      const url = `${scene.url}/locked.git`;
      const [source, clone] = [join(root, "locked"), join(root, "locked-clone")];
      await ada.init(source, url);
      await ada.commit(source, "a.bin", randomBytes(10));
      await ada.git(source, "push", "--quiet", "origin", "main");
      await bob.git(root, "clone", "--quiet", url, clone);
      await bob.git(clone, "lfs", "install", "--local");
      await ada.git(source, "lfs", "lock", "a.bin");
      expect(await bob.git(clone, "lfs", "locks")).toMatch(/^a\.bin\s+ada\s+ID:/);
      expect((await bob.run(clone, ["lfs", "lock", "a.bin"])).stderr + (await bob.git(clone, "lfs", "locks"))).toContain("ada");
      await bob.commit(clone, "a.bin", randomBytes(10));
      const refused = await bob.run(clone, ["push", "origin", "main"]);
      expect(refused.code).not.toBe(0);
      expect(refused.stderr + refused.stdout).toContain("a.bin - ada");
      expect((await bob.run(clone, ["lfs", "unlock", "a.bin"])).stderr).toContain("belongs to another user");
      await bob.git(clone, "lfs", "unlock", "--force", "a.bin");
      await bob.git(clone, "push", "--quiet", "origin", "main");
      expect(await ada.git(source, "lfs", "locks")).toBe("");
    });

    test("an upload that breaks off is repeated, and through the node it continues where it ended if the client can do that", async () => {
      await scene.create("cut.git");
      const sizeBytes = 20_000_000;
      let sentBytes = 0;
      let cuts = 0;
      const front = await startTcpFront(Number(new URL(scene.url).port), {
        onHeard: (chunk) => {
          sentBytes += chunk.length;
          if (sentBytes < 15_000_000 || cuts > 0) return;
          cuts++;
          front.swallow();
          void until("10 MB of the push are in the inbox", () => largestFile(scene.inboxDir) > 10_000_000).then(() => front.pass());
        },
      });
      await using _front = front;
      const source = join(root, "cut");
      await ada.init(source, `http://127.0.0.1:${front.port}/cut.git`);
      await ada.git(source, "config", "lfs.tustransfers", "true");
      await ada.commit(source, "a.bin", randomBytes(sizeBytes));
      await ada.git(source, "push", "--quiet", "origin", "main");
      expect(cuts).toBe(scene.throughNode ? 1 : 0);
      // Of the first 15 MB, at most 5 MB are sent again.
      if (scene.throughNode) expect(sentBytes).toBeLessThan(sizeBytes + 6_000_000);
      expect(largestFile(scene.inboxDir)).toBe(0);
      await bob.git(root, "clone", "--quiet", `${scene.url}/cut.git`, join(root, "cut-clone"));
      expect(sameFile(join(root, "cut-clone", "a.bin"), join(source, "a.bin"))).toBe(true);
    });
  });
}
