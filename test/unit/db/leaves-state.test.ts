import { beforeAll, expect, test } from "vitest";
import { Classifier } from "../../../src/db/classify.ts";
import { parserLoaded } from "../../../src/db/parser.ts";

beforeAll(() => parserLoaded());

const pinOf = (text: string) => new Classifier({ pureFunctions: ["pure"] }).analyse(text).pinnedBy;
const rows = (row: (n: number) => string) => Array.from({ length: 9000 }, (_, n) => row(n)).join(", ");

test.each([
  "UPDATE t SET a = lower(b), c = pure(d), e = nextval('s')",
  "SELECT public.similarity(a, b), ST_Distance(p, q), uuid_generate_v4() FROM t",
  "SELECT set_config('a.b', $1, true), pg_advisory_xact_lock(1)",
  "CREATE TABLE t (id int DEFAULT mine())",
  "ALTER TABLE t ADD a int; TRUNCATE t; NOTIFY a",
  `INSERT INTO t VALUES ${rows((n) => `(${n}, 'it''s ${n}; mine()', NULL, now())`)}`,
  `INSERT INTO "t" VALUES ${rows((n) => `($${n + 1}, DEFAULT, E'\\'; SET a = ${n}')`)}`,
  `SELECT FROM t WHERE id IN (${rows((n) => `'name ${n}'`)})`,
])("leaves no state: %#", (text) => {
  expect(pinOf(text)).toBeUndefined();
});

test.each([
  ["DELETE FROM t RETURNING mine(a)", "function mine"],
  ["MERGE INTO t USING u ON mine() WHEN MATCHED THEN DELETE", "function mine"],
  ["CREATE TABLE t AS SELECT app.lower('a')", "function app.lower"],
  ["COPY (SELECT mine()) TO '/tmp/a'", "function mine"],
  ["UPDATE t SET a = 1 WHERE pg_try_advisory_lock(id)", "function pg_try_advisory_lock"],
  ["SELECT set_config('a.b', 'c', $1)", "function set_config"],
  ["SELECT set_limit(0.5)", "function set_limit"],
  ["SELECT query_to_xml('SELECT mine()', true, true, '')", "function query_to_xml"],
  ["CREATE FUNCTION pg_temp.f() RETURNS int RETURN 1", "a temporary object"],
  ["CREATE TEMP SEQUENCE s", "a temporary object"],
  ["LOAD 'auto_explain'", "LOAD"],
  ["SELECT 1; RESET ROLE", "SET role"],
  [`INSERT INTO t VALUES ${rows((n) => `(${n}, ${n === 8000 ? "mine()" : "'a'"})`)}`, "a text that was not parsed"],
  [`INSERT INTO t VALUES ${rows((n) => `(${n}, 'a')`)}; SET a.b = 1`, "a text that was not parsed"],
  [`INSERT INTO t /* ' */ VALUES (mine(), 'a') /* ' */, ${rows((n) => `(${n}, 'a')`)}`, "a text that was not parsed"],
])("may leave state: %#", (text, reason) => {
  expect(pinOf(text)).toBe(reason);
});
