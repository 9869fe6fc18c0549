import { expect, test } from "vitest";
import { cachedListing, cacheListing, maxListingBytes } from "../../../../src/git/protocol/listing-cache.ts";
import { refTableOf } from "../../../support/refs/ref-tables.ts";

test("large listings share one memory limit, and do not evict small ones", () => {
  const [a, b, c] = [refTableOf([]), refTableOf([]), refTableOf([])];
  const half = Buffer.allocUnsafe(maxListingBytes / 2);
  cacheListing(a, "small", [Buffer.from("0000")]);
  cacheListing(a, "large", [half]);
  cacheListing(b, "large", [half]);
  cachedListing(a, "large");
  cacheListing(c, "large", [half]);
  cacheListing(c, "too large", [half, half, half]);
  expect([a, b, c].map((refs) => cachedListing(refs, "large") !== undefined)).toEqual([true, false, true]);
  expect([cachedListing(a, "small")?.length, cachedListing(c, "too large")?.length]).toEqual([1, undefined]);
});
