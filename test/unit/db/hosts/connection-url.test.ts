import pg from "pg";
import { expect, test } from "vitest";
import { CodedError } from "../../../../src/base/index.ts";
import { parseConnectionUrl, parseServerAddress } from "../../../../src/db/hosts/connection-url.ts";

const primary = parseServerAddress("postgres://user:secret@db1:6000/app?sslmode=require", "primary");

test("a server's name contains no credentials", () => {
  expect(primary.name).toBe("db1:6000");
  expect(parseServerAddress("postgres://u@db2/app", "primary").name).toBe("db2:5432");
  expect(parseServerAddress("postgres:///app?host=/run/postgresql", "primary").name).toBe("/run/postgresql:5432");
});

test("a bare host takes the other parts from the primary's URL", () => {
  expect(parseServerAddress("db2", "replicas[0]", primary)).toMatchObject({
    name: "db2:6000",
    url: "postgres://user:secret@db2:6000/app?sslmode=require",
  });
  expect(parseServerAddress("db2:7000", "replicas[0]", primary).name).toBe("db2:7000");
});

test.each([
  "postgres://user:secret@h1:1,h2:2/app",
  "postgres://user:secret@h1,h2/app",
  "mysql://user:secret@h/app",
  "user:secret@h/app",
  "postgres://user:secret@h:99999/app",
  "",
])("a text that is not the URL of one server is refused without its password (%#)", (text) => {
  let failure: unknown;
  try {
    parseServerAddress(text, "primary");
  } catch (error) {
    failure = error;
  }
  expect(CodedError.is(failure, "bad_config")).toBe(true);
  expect(JSON.stringify([failure, (failure as Error).message, (failure as CodedError).fields, (failure as Error).cause])).not.toContain(
    "secret",
  );
});

test.each([
  ["postgres://h1:1,h2:2/db", ["h1:1", "h2:2"], "any"],
  ["postgresql://u:p@h1,h2:2,[::1]:3/db?target_session_attrs=prefer-standby", ["h1:5432", "h2:2", "[::1]:3"], "prefer-standby"],
  ["postgres://h1:1,h1:1/db?target_session_attrs=read-write&application_name=x", ["h1:1"], "read-write"],
])("%s names several servers", (text, names, target) => {
  const parsed = parseConnectionUrl(text, "primary");
  expect(parsed.servers.map((server) => server.name)).toEqual(names);
  expect(parsed.target).toBe(target);
  for (const { url } of parsed.servers) expect(url).not.toContain("target_session_attrs");
});

test.each([
  "postgres://u:secret@h1,,h2/db",
  "postgres://u:secret@h1,h2:x/db",
  "postgres://u:secret@h1/db?target_session_attrs=master",
  `postgres://u:secret@${Array.from({ length: 300 }, (_, i) => `h${i}`).join(",")}/db`,
  "postgres://u:secret@/db?host=h1,h2",
])("an invalid list of servers is refused without its password (%#)", (text) => {
  let failure: unknown;
  try {
    parseConnectionUrl(text, "primary");
  } catch (error) {
    failure = error;
  }
  expect(CodedError.is(failure, "bad_config")).toBe(true);
  expect(JSON.stringify([failure, (failure as Error).message, (failure as Error).cause])).not.toContain("secret");
});

const driverView = (connectionString: string) => {
  const { host, port, user, password, database, ssl } = new pg.Client({ connectionString });
  return { host, port, user, password, database, ssl };
};

test.each([
  "postgresql://u:p%40w@/db?host=/run/postgresql",
  "postgres://u:p w%@/db?host=/run/my%20dir&port=6000&sslmode=verify-full",
  "postgres://u@/db",
  "postgres://u:p@%2Frun%2Fpostgresql/db",
  "postgres://u:a:b@c@h/db",
  "postgres://u:100% x@h/db",
  "postgres://u@ignored:1/db?host=real&port=2",
  "postgres://u@/db?host=::1",
  "POSTGRES://u:p@h/db?sslmode=no-verify",
  "pg://u:p@h:7/db",
  "socket:/run/postgresql?db=app&user=u",
  "socket://u:p@/run/postgresql?db=app",
  "/run/postgresql app",
])("%s leads where the driver connects", (text) => {
  const { url, name } = parseServerAddress(text, "replicas[0]", primary);
  const view = driverView(text);
  expect(driverView(url)).toEqual(view);
  expect(name.replace(/[[\]]/g, "")).toBe(`${view.host}:${view.port}`);
});

test("a bare host replaces a host and port that are parameters, and keeps the TLS settings", () => {
  const like = parseServerAddress("postgres://u:p@/db?host=db1&port=6000&sslmode=verify-full", "primary");
  expect(driverView(parseServerAddress("db2", "replicas[0]", like).url)).toEqual({ ...driverView(like.url), host: "db2" });
  expect(driverView(parseServerAddress("db2:7", "replicas[0]", like).url)).toMatchObject({ host: "db2", port: 7 });
});
