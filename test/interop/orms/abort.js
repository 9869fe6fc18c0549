import { Kysely, PostgresDialect, sql } from "kysely";

/** Runs `text` through Kysely, and has Kysely cancel it on the server once `running` has resolved. */
export async function abortInKysely(pool, text, running) {
  const db = new Kysely({ dialect: new PostgresDialect({ pool }) });
  const controller = new AbortController();
  void running().then(() => controller.abort());
  await sql.raw(text).execute(db, { signal: controller.signal, inflightQueryAbortStrategy: "cancel query" });
}
