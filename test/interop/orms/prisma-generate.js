import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";

const cli = join(import.meta.dirname, "node_modules", "prisma", "build", "index.js");

/** Runs `prisma generate` for the file schema.prisma in `dir`. It needs no network. */
export async function generate(dir) {
  const env = {
    PATH: process.env.PATH,
    HOME: dir,
    CHECKPOINT_DISABLE: "1",
    // Prisma downloads its engine for migrations unless this names a file. The generator does not need that engine.
    PRISMA_SCHEMA_ENGINE_BINARY: process.execPath,
  };
  await promisify(execFile)(process.execPath, [cli, "generate", "--no-hints"], { cwd: dir, env, timeout: 120_000 });
}
