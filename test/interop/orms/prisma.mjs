import { copyFile, mkdir } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { PrismaPg } from "@prisma/adapter-pg";
import { generate } from "./prisma-generate.js";

// The client lies below the libraries, where it finds them. Each run replaces it.
const dir = join(import.meta.dirname, "node_modules", ".prisma-people");
await mkdir(dir, { recursive: true });
await copyFile(join(import.meta.dirname, "schema.prisma"), join(dir, "schema.prisma"));
await generate(dir);
const { PrismaClient } = createRequire(import.meta.url)(join(dir, "generated"));

export async function work(pool, settle) {
  const adapter = new PrismaPg(pool, { disposeExternalPool: true });
  // Prisma's own time limits are too short for a busy machine.
  const db = new PrismaClient({ adapter, transactionOptions: { maxWait: 60_000, timeout: 60_000 } });
  await db.$executeRaw`CREATE TABLE people (id serial PRIMARY KEY, name text NOT NULL UNIQUE, tags jsonb, born timestamptz, boss int)`;
  const inserted = await db.person.create({
    data: { name: "Ada", tags: { a: [1] }, born: new Date(0), staff: { create: { name: "Bob" } } },
    include: { staff: true },
  });
  const committed = await db.$transaction(async (tx) => {
    await tx.person.create({ data: { name: "Cem" } });
    const nested = await tx
      .$transaction(async (inner) => {
        await inner.person.create({ data: { name: "Dot" } });
        throw new Error("no");
      })
      .catch(({ message }) => message);
    return { nested, people: await tx.person.findMany({ orderBy: { id: "asc" } }) };
  });
  const batch = ["Eve", "Ada"].map((name) => db.person.create({ data: { name } }));
  const failed = await db.$transaction(batch, { isolationLevel: "Serializable" }).catch(({ code }) => code);
  await settle();
  const found = await db.person.findMany({ include: { boss: true }, orderBy: { id: "asc" } });
  await db.$disconnect();
  return { inserted, committed, failed, found };
}
