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
  `SELECT FROM t WHERE id IN (${rows((n) => `'name ${n}'::text`)}) /* it's a tag */ -- it's the end`,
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
  ["UPDATE pg_settings SET setting = 'a' WHERE name = 'search_path'", "UPDATE pg_settings"],
  ["SELECT pgp_login()", "function pgp_login"],
  ["SELECT lo_login()", "function lo_login"],
  ["SELECT st_tenant(1)", "function st_tenant"],
  ["LOAD 'auto_explain'", "LOAD"],
  ["SELECT 1; RESET ROLE", "SET role"],
  [`INSERT INTO t VALUES ${rows((n) => `(${n}, ${n === 8000 ? "mine()" : "'a'"})`)}`, "a text that was not parsed"],
  [`INSERT INTO t VALUES ${rows((n) => `(${n}, 'a')`)}; SET a.b = 1`, "a text that was not parsed"],
  [`INSERT INTO t /* ' */ VALUES (mine(), 'a') /* ' */, ${rows((n) => `(${n}, 'a')`)}`, "a text that was not parsed"],
])("may leave state: %#", (text, reason) => {
  expect(pinOf(text)).toBe(reason);
});

test.each([
  ["INSERT INTO t VALUES (DEFAULT, currval('public.t_id_seq'))", false],
  ["INSERT INTO t VALUES (DEFAULT, currval(pg_get_serial_sequence('t', 'id')))", false],
  ["INSERT INTO t VALUES (nextval('s'), currval('s'))", false],
  ["INSERT INTO t DEFAULT VALUES; SELECT lastval()", false],
  ["INSERT INTO child VALUES (currval('t_id_seq'))", true],
  ["SELECT 1; SELECT lastval()", true],
])("%s needs a sequence value of an earlier text: %s", (text, recalls) => {
  expect(new Classifier().analyse(text).recalls).toBe(recalls);
});

test.each([
  ["INSERT INTO child VALUES (currval('t_id_seq'))", true],
  ["SELECT lastval()", true],
  ["INSERT INTO t DEFAULT VALUES; SELECT lastval()", false],
])("so does a text that is too long to parse: %s: %s", (text, recalls) => {
  expect(new Classifier().analyse(`${text} /* ${"padding ".repeat(9000)} */`).recalls).toBe(recalls);
});
