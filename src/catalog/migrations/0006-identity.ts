import type { Migration } from "./migration.ts";

/** A random id of this database, by which nodes find out whether they share it. Replicas have the id of their primary. */
export const identity: Migration = {
  version: 6,
  name: "identity",
  sql: `
    CREATE TABLE gitaly.identity (singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton), id text NOT NULL);
    INSERT INTO gitaly.identity (id)
      VALUES (left(encode(sha256(convert_to(random()::text || clock_timestamp()::text, 'UTF8')), 'hex'), 16));
  `,
};
