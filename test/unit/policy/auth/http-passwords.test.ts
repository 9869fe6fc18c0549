import { hash } from "bcrypt";
import { expect, test } from "vitest";
import { neverAborted, systemRandom } from "../../../../src/base/index.ts";
import { Passwords } from "../../../../src/policy/auth/http-passwords.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

async function scene(users: Readonly<Record<string, string>>, cost = 4) {
  const hashes = new Map<string, string>();
  for (const [user, password] of Object.entries(users)) hashes.set(user, await hash(password, cost));
  const clock = new SimClock();
  const passwords = new Passwords({ file: { hashOf: async (user) => hashes.get(user) }, clock, random: systemRandom });
  return {
    ...{ hashes, clock },
    check: (user: string, password: string, address = "10.0.0.1") => passwords.verify({ user, password }, address, neverAborted),
  };
}

const limited = { code: "limit_exceeded", retryAfterMs: 60_000 };

test("a user has one password, and nobody else has any", async () => {
  const { check, hashes } = await scene({ ada: "x", bob: "y" });
  expect(await Promise.all([check("ada", "x"), check("ada", "y"), check("bob", "x"), check("eve", "x"), check("", "")])).toEqual([
    true,
    ...[false, false, false, false],
  ]);
  hashes.set("ada", await hash("new", 4));
  expect([await check("ada", "x"), await check("ada", "new")]).toEqual([false, true]);
  hashes.delete("ada");
  expect(await check("ada", "new")).toBe(false);
});

test("after ten wrong passwords a user must wait a minute at that address, unless the password was right before", async () => {
  const { check, clock } = await scene({ ada: "x", bob: "y" });
  expect(await check("ada", "x")).toBe(true);
  for (let i = 0; i < 10; i++) expect(await check("ada", `wrong ${i}`)).toBe(false);
  await expect(check("ada", "wrong again")).rejects.toMatchObject(limited);
  // A program that repeats one wrong password costs nothing.
  expect(await check("ada", "wrong 1")).toBe(false);
  expect(await check("ada", "x")).toBe(true);
  expect(await check("ada", "wrong elsewhere", "10.0.0.2")).toBe(false);
  expect(await check("bob", "y")).toBe(true);
  await clock.advance(60_000);
  expect(await check("ada", "wrong again")).toBe(false);
});

test("an address that tries many names must wait as well", async () => {
  const { check } = await scene({ ada: "x", bob: "y" });
  // From now on, unknown names cost as little as his.
  expect(await check("bob", "y")).toBe(true);
  const tried = await Promise.allSettled(Array.from({ length: 120 }, (_, i) => check(`user ${i}`, "guess")));
  expect(tried.filter(({ status }) => status === "rejected")).toHaveLength(20);
  await expect(check("ada", "x")).rejects.toMatchObject(limited);
  expect(await check("ada", "x", "10.0.0.2")).toBe(true);
});

test("a user who must wait does not keep others at the address out", async () => {
  const { check } = await scene({ ada: "x", bob: "y" });
  const tried = await Promise.allSettled(Array.from({ length: 150 }, (_, i) => check("ada", `wrong ${i}`)));
  expect(tried.filter(({ status }) => status === "rejected")).toHaveLength(140);
  expect(await check("bob", "y")).toBe(true);
});

test("a host cannot go on under its other IPv6 addresses", async () => {
  const { check } = await scene({ ada: "x" });
  for (let i = 0; i < 10; i++) expect(await check("ada", `wrong ${i}`, `2001:db8:0:7::${i + 1}`)).toBe(false);
  await expect(check("ada", "wrong again", "2001:db8:0:7:a:b:c:d")).rejects.toMatchObject(limited);
  await expect(check("ada", "wrong again", "2001:db8::7:0:0:0:1")).rejects.toMatchObject(limited);
  expect(await check("ada", "wrong again", "2001:db8:0:8::1")).toBe(false);
  expect(await check("ada", "wrong again", "::ffff:10.0.0.1")).toBe(false);
});

test("right passwords never count, however many clients begin at once", async () => {
  const users = Object.fromEntries(Array.from({ length: 30 }, (_, i) => [`user ${i}`, `password ${i}`]));
  const { check } = await scene(users);
  for (let round = 0; round < 5; round++) {
    const answers = await Promise.all(Object.entries(users).flatMap(([user, password]) => [check(user, password), check(user, password)]));
    expect(new Set(answers)).toEqual(new Set([true]));
  }
});

test("the event loop turns while a password is checked", async () => {
  const { check } = await scene({ ada: "x" }, 10);
  let isDone = false;
  const checking = check("ada", "x").finally(() => {
    isDone = true;
  });
  let turns = 0;
  for (; !isDone; turns++) await new Promise(setImmediate);
  expect(await checking).toBe(true);
  expect(turns).toBeGreaterThan(100);
});
