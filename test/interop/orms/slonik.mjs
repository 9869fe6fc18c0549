import { createDriverFactory } from "@slonik/driver";
import QueryStream from "pg-query-stream";
import { createPool, sql } from "slonik";

/** Slonik has a pool of its own. This driver borrows its clients from ours. */
const driverOver = (pool) =>
  createDriverFactory(async () => ({
    createPoolClient: async () => {
      const client = await pool.connect();
      return {
        connect: async () => {},
        end: async () => client.release(),
        query: async (text, values) => {
          const { command, fields, rowCount, rows } = await client.query(text, values);
          return { command, fields: fields.map(({ name, dataTypeID }) => ({ name, dataTypeId: dataTypeID })), rowCount, rows };
        },
        stream: (text, values) => client.query(new QueryStream(text, values)).map((row) => ({ fields: [], row })),
      };
    },
  }));

export async function work(pool, settle, url) {
  const db = await createPool(url, { driverFactory: driverOver(pool), connectionTimeout: 60_000 });
  const insert = (name) => sql.unsafe`INSERT INTO people (name, tags) VALUES (${name}, ${sql.jsonb([name])}) RETURNING *`;
  const everyone = sql.unsafe`SELECT * FROM people ORDER BY id`;
  await db.query(sql.unsafe`CREATE TABLE people (id serial PRIMARY KEY, name text NOT NULL UNIQUE, tags jsonb)`);
  const inserted = await db.query(insert("Ada"));
  const committed = await db.transaction(async (tx) => {
    await tx.query(insert("Cem"));
    await tx
      .transaction(async (inner) => {
        await inner.query(insert("Dot"));
        throw new Error("no");
      })
      .catch(({ message }) => message);
    return await tx.any(everyone);
  });
  const failed = await db
    .transaction(async (tx) => {
      await tx.query(insert("Eve"));
      await tx.query(insert("Ada"));
    })
    .catch(({ code }) => code);
  await settle();
  const found = await db.any(everyone);
  const streamed = [];
  await db.stream(everyone, (stream) => stream.on("data", ({ data }) => streamed.push(data)));
  await db.end();
  await pool.end();
  return { inserted, committed, failed, found, streamed };
}
