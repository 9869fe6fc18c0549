import { EventEmitter } from "node:events";
import { expect, test } from "vitest";
import { ConnectionPool, type PooledConnection } from "../../../../src/db/hosts/connection-pool.ts";
import type { RoleClient } from "../../../../src/db/hosts/role-client.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

class FakeClient extends EventEmitter {
  ended = false;
  readonly #opens: Promise<void>;

  constructor(opens: Promise<void>) {
    super();
    this.#opens = opens;
  }

  connect(): Promise<void> {
    return this.#opens;
  }

  async end(): Promise<void> {
    this.ended = true;
  }
}

function scene({
  size = 2,
  opens = () => Promise.resolve(),
  onCreate = () => {},
  failsFast = false,
}: {
  failsFast?: boolean;
  size?: number;
  opens?: () => Promise<void>;
  onCreate?: () => void;
} = {}) {
  const clock = new SimClock();
  const clients: FakeClient[] = [];
  const idleErrors: Error[] = [];
  const pool = new ConnectionPool(
    { size, waitMs: 2000, queueTimeoutMs: 2000, idleTimeoutMs: 10_000, maxLifetimeMs: 60_000, failsFast },
    {
      clock,
      create: () => {
        onCreate();
        const client = new FakeClient(opens());
        clients.push(client);
        return client as unknown as RoleClient;
      },
      verify: async () => {},
      reset: async () => {},
      isHealthy: () => true,
      onIdleError: (error) => idleErrors.push(error),
    },
  );
  const wait = () => new Promise<PooledConnection>((granted, refused) => pool.wait({ granted, refused }));
  const lend = async () => pool.take() ?? (await wait());
  return { clock, clients, idleErrors, pool, lend };
}

const open = (clients: readonly FakeClient[]) => clients.filter(({ ended }) => !ended).length;

test("the most recently used connection is lent first, and no more are opened than are needed at once", async () => {
  const { clients, pool, lend } = scene();
  const [first, second] = [await lend(), await lend()];
  pool.give(first);
  pool.give(second);
  expect(await lend()).toBe(second);
  expect(clients).toHaveLength(2);
});

test("a returned connection goes to the caller that has waited longest", async () => {
  const { pool, lend } = scene({ size: 1 });
  const only = await lend();
  const served: string[] = [];
  const note = (name: string) => (connection: PooledConnection) => {
    served.push(name);
    pool.give(connection);
  };
  const waits = [lend().then(note("first")), lend().then(note("second"))];
  pool.give(only);
  await Promise.all(waits);
  expect(served).toEqual(["first", "second"]);
});

test("a wait ends after its time limit, and other waiters are still served", async () => {
  const { clock, pool, lend } = scene({ size: 1 });
  const only = await lend();
  const early = lend().catch((error: Error) => error.message);
  await clock.advance(1500);
  const late = lend();
  await clock.advance(600);
  expect(await early).toBe("timeout exceeded when trying to connect");
  pool.give(only);
  expect(await late).toBe(only);
});

test("a caller that stops waiting is not served, and the connection that was opened for it is kept", async () => {
  let opened = () => {};
  const { pool, lend } = scene({ opens: () => new Promise((resolve) => (opened = resolve)) });
  const told: unknown[] = [];
  const waiter = { granted: () => told.push("granted"), refused: () => told.push("refused") };
  pool.wait(waiter);
  expect([pool.withdraw(waiter), pool.withdraw(waiter)]).toEqual([true, false]);
  opened();
  await expect.poll(() => pool.idle).toBe(1);
  expect((await lend()).state).toBe("lent");
  expect(told).toEqual([]);
});

test("a connect that fails refuses one waiter, and the next one gets another connection", async () => {
  let works = false;
  const { pool, lend } = scene({ size: 1, opens: () => (works ? Promise.resolve() : Promise.reject(new Error("refused"))) });
  const first = lend().catch((error: Error) => error.message);
  const second = lend();
  works = true;
  expect(await first).toBe("refused");
  expect((await second).state).toBe("lent");
  expect(pool.total).toBe(1);
});

test("a client that cannot be created refuses one waiter each time, and none once it can", async () => {
  let works = false;
  const onCreate = () => {
    if (!works) throw new Error("no such file");
  };
  const { pool, lend } = scene({ onCreate });
  const reasons = await Promise.all([lend(), lend(), lend()].map((wait) => wait.catch((error: Error) => error.message)));
  expect(reasons).toEqual(["no such file", "no such file", "no such file"]);
  expect([pool.total, pool.users]).toEqual([0, 0]);
  works = true;
  expect((await lend()).state).toBe("lent");
});

test("idle connections are closed after their time limit, and old ones when they are returned", async () => {
  const { clock, clients, pool, lend } = scene();
  const [first, second] = [await lend(), await lend()];
  pool.give(first);
  await clock.advance(6000);
  pool.give(second);
  await clock.advance(5000);
  expect(clients.map(({ ended }) => ended)).toEqual([true, false]);
  const again = await lend();
  await clock.advance(60_000);
  pool.give(again);
  expect(open(clients)).toBe(0);
  expect(pool.total).toBe(0);
});

test.each(["broken", "unwanted"] as const)("a connection that is %s is closed when it is returned", async (flaw) => {
  const { clients, pool, lend } = scene();
  const one = await lend();
  one[flaw] = true;
  pool.give(one);
  expect([open(clients), pool.idle]).toEqual([0, 0]);
});

test("a connection that is lost while idle is removed, and one that is lost in use is closed when it is returned", async () => {
  const { clients, idleErrors, pool, lend } = scene();
  const [first, second] = [await lend(), await lend()];
  pool.give(first);
  for (const client of clients) client.emit("error", new Error("terminated"));
  expect(idleErrors).toHaveLength(1);
  expect(pool.total).toBe(1);
  pool.give(second);
  expect([pool.total, pool.idle]).toEqual([0, 0]);
});

test("end() serves present waiters, refuses new ones, and waits for lent connections", async () => {
  const { clients, pool, lend } = scene({ size: 1 });
  const only = await lend();
  const waiting = lend();
  let ended = false;
  const end = pool.end().then(() => {
    ended = true;
  });
  await expect(lend()).rejects.toThrow("Cannot use a pool after calling end on the pool");
  pool.give(only);
  expect(await waiting).toBe(only);
  expect(ended).toBe(false);
  pool.give(only);
  await end;
  expect(open(clients)).toBe(0);
});

test("after end() a waiter gets a replacement for a broken connection, and end() waits for that one, too", async () => {
  const { clock, clients, pool, lend } = scene({ size: 1 });
  const only = await lend();
  const waiting = lend();
  let ended = false;
  const end = pool.end().then(() => {
    ended = true;
  });
  only.broken = true;
  pool.give(only);
  const another = await waiting;
  await clock.advance(1);
  expect(ended).toBe(false);
  pool.give(another);
  await end;
  expect(open(clients)).toBe(0);
  expect(clock.pending).toBe(0);
});

test("cut() ends lent connections, and after end() it refuses the waiters as well", async () => {
  const { clients, pool, lend } = scene({ size: 1 });
  const only = await lend();
  const waiting = lend().catch((error: Error) => error.message);
  const end = pool.end();
  expect(pool.cut()).toBe(1);
  expect(await waiting).toMatch(/^Cannot use a pool/);
  pool.give(only);
  await end;
  expect(open(clients)).toBe(0);
});

test("a pool is exhausted if its users are the reason for a wait, even while it replaces a connection", async () => {
  const opened: (() => void)[] = [];
  const openAll = () => {
    for (const resolve of opened.splice(0)) resolve();
  };
  const { clock, pool, lend } = scene({ size: 3, opens: () => new Promise((resolve) => opened.push(resolve)) });
  const lends = [lend(), lend(), lend()];
  await clock.advance(1);
  expect(pool.exhausted).toBe(false);
  openAll();
  const [first, second, third] = await Promise.all(lends);
  expect(pool.exhausted).toBe(true);
  // The next connection replaces a broken one.
  const waiter = lend().catch((error: Error) => error.message);
  await clock.advance(1500);
  (third as PooledConnection).broken = true;
  pool.give(third as PooledConnection);
  await clock.advance(500);
  expect(await waiter).toBe("timeout exceeded when trying to connect");
  expect([pool.total, pool.exhausted]).toEqual([3, true]);
  // This connect hangs.
  await clock.advance(600);
  expect(pool.exhausted).toBe(false);
  openAll();
  await expect.poll(() => pool.idle).toBe(1);
  expect(pool.exhausted).toBe(false);
  for (const one of [first, second]) pool.give(one as PooledConnection);
});

const tooMany = Object.assign(new Error("too many connections for role"), { code: "53300", severity: "FATAL" });

/** A pool of ten at a server that grants `server.slots` connects. */
function limitedScene(slots: number, error: Error = tooMany, failsFast = false) {
  const server = { slots };
  const opens = async () => {
    if (server.slots === 0) throw error;
    server.slots--;
  };
  return { server, ...scene({ size: 10, opens, failsFast }) };
}

test.each([tooMany, new Error("password authentication failed")])(
  "callers queue behind working connections after $message, with few connects, and the pool grows again later",
  async (error) => {
    const { server, clock, clients, pool, lend } = limitedScene(2, error);
    const [first] = [await lend(), await lend()];
    const waits = Array.from({ length: 8 }, lend);
    await clock.advance(1000);
    expect(pool.waiting).toBe(8);
    // One for each caller at first, then one after 50, 150, 350 and 750 ms.
    expect(clients).toHaveLength(2 + 8 + 4);
    pool.give(first);
    expect(await waits[0]).toBe(first);
    server.slots = 100;
    await clock.advance(900);
    expect(await Promise.all(waits)).toHaveLength(8);
    expect(pool.total).toBe(9);
  },
);

test("a pool without a connection retries a full server until the time limit, and then reports the server's error", async () => {
  const { server, clock, pool, lend } = limitedScene(0);
  const early = lend().catch((error: unknown) => error);
  await clock.advance(2000);
  expect(await early).toBe(tooMany);
  const late = lend();
  server.slots = 1;
  await clock.advance(1000);
  pool.give(await late);
  await pool.end();
  expect(clock.pending).toBe(0);
});

test("callers that can use another server do not wait for one that grants no connection, and do not each connect", async () => {
  const { clients, pool, lend } = limitedScene(0, tooMany, true);
  for (let i = 0; i < 5; i++) await expect(lend()).rejects.toBe(tooMany);
  expect([clients.length, pool.shutOut]).toEqual([1, true]);
});

test("end() refuses the callers that wait for a full server", async () => {
  const { clock, pool, lend } = limitedScene(0);
  const waiting = lend().catch((error: unknown) => error);
  await clock.advance(10);
  await pool.end();
  expect(await waiting).toBe(tooMany);
});
