import knex from "knex";
import { Kysely, PostgresDialect, sql } from "kysely";
import { Migrator } from "kysely/migration";
import pg from "pg";
import { DataSource } from "typeorm";

// TypeORM wants a time at the end of each name.
const named = (texts) => texts.map((text, index) => ({ name: `Step${1_700_000_000_000 + index}`, text }));

/** Each tool takes a pool and one statement for each migration. It applies the new ones and returns their number. */
export const tools = {
  async knex(pool, texts) {
    const migrationSource = {
      getMigrations: async () => named(texts),
      getMigrationName: ({ name }) => name,
      getMigration: async ({ text }) => ({ up: (db) => db.raw(text), down: async () => {} }),
    };
    const db = knex({ client: "pg", connectionPool: pool });
    const [, applied] = await db.migrate.latest({ migrationSource });
    await db.destroy();
    return applied.length;
  },

  async kysely(pool, texts) {
    const migrations = Object.fromEntries(named(texts).map(({ name, text }) => [name, { up: (db) => sql.raw(text).execute(db) }]));
    const db = new Kysely({ dialect: new PostgresDialect({ pool }) });
    const { error, results } = await new Migrator({ db, provider: { getMigrations: async () => migrations } }).migrateToLatest();
    if (error) throw error;
    return results.length;
  },

  async typeorm(pool, texts) {
    const migrations = named(texts).map(
      ({ name, text }) =>
        class {
          name = name;
          up = (runner) => runner.query(text);
        },
    );
    function Pool() {
      return pool;
    }
    const source = await new DataSource({ type: "postgres", driver: { ...pg, Pool }, migrations }).initialize();
    return (await source.runMigrations()).length;
  },
};
