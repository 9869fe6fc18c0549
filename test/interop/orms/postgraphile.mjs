import { createRequire } from "node:module";

// PostGraphile requires graphql. With `import`, the test runner may load a second copy, which refuses its schema.
const require = createRequire(import.meta.url);
const { graphql, parse } = require("graphql");
const { createPostGraphileSchema, withPostGraphileContext } = require("postgraphile");

export async function work(pool, settle) {
  await pool.query("CREATE TABLE people (id serial PRIMARY KEY, name text NOT NULL UNIQUE, boss int REFERENCES people)");
  await pool.query("CREATE FUNCTION visitor() RETURNS text STABLE LANGUAGE sql AS $$ SELECT current_setting('app.visitor') $$");
  const schema = await createPostGraphileSchema(pool, "public");
  const ask = (source, options) =>
    withPostGraphileContext({ pgPool: pool, ...options }, (contextValue) => graphql({ schema, source, contextValue }));
  const create = (person) => `createPerson(input: { person: { ${person} } }) { person { id name } }`;
  const inserted = await ask(`mutation { ${create('name: "Ada"')} }`);
  // Each mutation has a savepoint, so only the second one is rolled back.
  const failed = await ask(`mutation { first: ${create('name: "Bob", boss: 1')} second: ${create('name: "Ada"')} }`);
  const withSettings = await ask("{ visitor }", { pgSettings: { "app.visitor": "Cem" } });
  await settle();
  // Its HTTP server passes the parsed query too. A query without settings then needs no transaction.
  const everyone = "{ allPeople { totalCount nodes { name personByBoss { name } } } }";
  const found = await ask(everyone, { queryDocumentAst: parse(everyone) });
  await pool.end();
  return { inserted, failed, withSettings, found };
}
