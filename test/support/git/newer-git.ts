import { execFile } from "node:child_process";
import { chmod, mkdir, readdir, rename, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

const run = promisify(execFile);
const suite = "trixie";
const packages = ["git", "libc6", "zlib1g", "libpcre2-8-0"];
/** Kept from one run of the tests to the next. */
const home = join(tmpdir(), `gitaly-test-git-${suite}-${process.getuid?.() ?? 0}`);

/**
 * The git of Debian 13 with its own libraries, in a folder of its own: nothing is installed. Undefined where this machine has no `apt-get` or
 * the packages cannot be fetched.
 */
export async function newerGit(): Promise<string | undefined> {
  const program = join(home, "git");
  const draft = `${home}.${process.pid}`;
  try {
    if (await stat(program).catch(() => undefined)) return program;
    await unpack(draft, home);
    await rename(draft, home);
    return program;
  } catch {
    await rm(draft, { recursive: true, force: true });
    return (await stat(program).catch(() => undefined)) ? program : undefined;
  }
}

async function unpack(dir: string, finalDir: string): Promise<void> {
  const apt = join(dir, "apt");
  for (const name of ["lists/partial", "cache/archives/partial", "debs"]) await mkdir(join(apt, name), { recursive: true });
  const keyring = "/usr/share/keyrings/debian-archive-keyring.gpg";
  await writeFile(join(apt, "sources.list"), `deb [signed-by=${keyring}] http://deb.debian.org/debian ${suite} main\n`);
  await writeFile(join(apt, "status"), "");
  const places = {
    "Dir::State": apt,
    "Dir::State::lists": join(apt, "lists"),
    "Dir::State::status": join(apt, "status"),
    "Dir::Cache": join(apt, "cache"),
    "Dir::Etc::sourcelist": join(apt, "sources.list"),
    "Dir::Etc::sourceparts": "/dev/null",
    "Dir::Etc::preferencesparts": "/dev/null",
    "APT::Sandbox::User": "root",
  };
  const options = Object.entries(places).flatMap(([key, value]) => ["-o", `${key}=${value}`]);
  const limits = { cwd: join(apt, "debs"), timeout: 120_000 };
  await run("apt-get", [...options, "update"], limits);
  await run("apt-get", [...options, "download", ...packages], limits);
  for (const name of await readdir(join(apt, "debs"))) await run("dpkg-deb", ["-x", join(apt, "debs", name), dir]);
  await rm(apt, { recursive: true });
  const [libraries] = (await readdir(join(dir, "usr/lib"))).filter((name) => name.includes("linux-gnu"));
  const [loader] = (await readdir(join(dir, "usr/lib", libraries ?? ""))).filter((name) => name.startsWith("ld-linux"));
  const lib = join(finalDir, "usr/lib", libraries ?? "");
  const script = `#!/bin/sh
GIT_EXEC_PATH=${finalDir}/usr/lib/git-core; export GIT_EXEC_PATH
exec ${lib}/${loader} --library-path ${lib} --argv0 git ${finalDir}/usr/bin/git "$@"
`;
  // Git starts its own commands by the name in its folder.
  for (const name of ["git", "usr/lib/git-core/git"]) {
    await rm(join(dir, name), { force: true });
    await writeFile(join(dir, name), script);
    await chmod(join(dir, name), 0o755);
  }
}
