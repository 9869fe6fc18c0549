import pg from "pg";
import { expect, test } from "vitest";
import { checkDriverInternals } from "../../../../src/db/hosts/driver-internals.ts";

test("a driver that lacks a private field is refused with the field's name", () => {
  const client = new pg.Client();
  checkDriverInternals(client);
  Reflect.deleteProperty(client, "secretKey");
  Reflect.deleteProperty(client.connection, "parsedStatements");
  expect(() => checkDriverInternals(client)).toThrow(
    expect.objectContaining({ code: "bad_config", fields: { missing: ["secretKey", "connection.parsedStatements"] } }),
  );
});
