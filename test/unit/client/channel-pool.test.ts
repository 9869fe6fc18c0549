import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { parseAddress } from "../../../src/client/address.ts";
import { ChannelPool } from "../../../src/client/channel-pool.ts";
import { defaultClientOptions } from "../../../src/client/client-options.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

test("a node that refused the connection is avoided for a while", async () => {
  await using dir = await tempDir();
  const clock = new SimClock();
  clock.now = Date.now;
  const pool = new ChannelPool(defaultClientOptions, { clock });
  const address = parseAddress(`unix://${dir.path}/absent.sock`);
  expect(pool.recentlyFailed(address)).toBe(false);
  await expect(pool.connect(address, neverAborted)).rejects.toMatchObject({ code: "node_unavailable" });
  expect(pool.recentlyFailed(address)).toBe(true);
  await clock.advance(60_000);
  expect(pool.recentlyFailed(address)).toBe(false);
  pool.close();
});
