import { randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { neverAborted, systemClock } from "../../src/base/index.ts";
import { type ListRequest, listPages, type ObjectStore } from "../../src/objectstore/index.ts";
import { tempDir } from "../support/base/temp-dir.ts";

/**
 * The contract of an object store, as tests. `open` returns a store that no other test uses, and each test uses its own
 * keys. `race` reduces the concurrent writes of one key, for a store that serializes them slowly.
 */
export function objectStoreCompliance(
  name: string,
  open: () => Promise<{ readonly store: ObjectStore } & AsyncDisposable>,
  race = { rounds: 5, writers: 16 },
): void {
  describe(`${name} as an object store`, () => {
    let opened: { readonly store: ObjectStore } & AsyncDisposable;
    let store: ObjectStore;
    beforeAll(async () => {
      opened = await open();
      store = opened.store;
    }, 60_000);
    afterAll(async () => await opened?.[Symbol.asyncDispose]());
    const text = async (key: string) => {
      const bytes = await store.get(key, 1 << 20, neverAborted);
      return bytes === undefined ? undefined : Buffer.from(bytes).toString();
    };
    const put = (key: string, body: string) => store.put(key, Buffer.from(body), neverAborted);
    const createOnce = (key: string, body: string) => store.createIfAbsent(key, Buffer.from(body), neverAborted);
    /** Like the product, it pauses for as long as a store that throttles it requests. */
    const create = async (key: string, body: string): Promise<string> => {
      const result = await createOnce(key, body);
      if (result.outcome !== "unknown" || result.pauseMs === undefined) return result.outcome;
      await systemClock.sleep(result.pauseMs, neverAborted);
      return await create(key, body);
    };
    const listAll = async (request: ListRequest) => {
      const keys: string[] = [];
      const prefixes: string[] = [];
      for await (const page of listPages(store, request, neverAborted)) {
        const entries = page.objects.length + page.prefixes.length;
        const maxKeys = request.maxKeys ?? 1000;
        if (page.next === undefined) expect(entries).toBeLessThanOrEqual(maxKeys);
        else expect(entries, "the entries of a page that is not the last").toBe(maxKeys);
        keys.push(...page.objects.map(({ key }) => key));
        prefixes.push(...page.prefixes);
      }
      return { keys, prefixes };
    };

    test("a key that was never written is absent", async () => {
      expect(await text("absent/key")).toBeUndefined();
      expect(await store.open("absent/key", neverAborted)).toBeUndefined();
    });

    test("a read sees the last write or removal at once", async () => {
      await put("rw/a", "one");
      expect(await text("rw/a")).toBe("one");
      await put("rw/a", "two");
      expect(await text("rw/a")).toBe("two");
      await store.delete("rw/a", neverAborted);
      expect(await text("rw/a")).toBeUndefined();
      await store.delete("rw/a", neverAborted);
    });

    test("an empty object differs from an absent one", async () => {
      await put("empty/a", "");
      expect(await text("empty/a")).toBe("");
      expect((await store.list({ prefix: "empty/" }, neverAborted)).objects).toMatchObject([{ key: "empty/a", sizeBytes: 0 }]);
    });

    test("a create-only write happens once and never overwrites", async () => {
      expect(await create("create/a", "first")).toBe("created");
      expect(await create("create/a", "second")).toBe("occupied");
      expect(await create("create/a", "first")).toBe("occupied");
      expect(await text("create/a")).toBe("first");
    });

    test("exactly one of many concurrent create-only writes wins, and its bytes are stored", async () => {
      for (let round = 0; round < race.rounds; round++) {
        const outcomes = await Promise.all(Array.from({ length: race.writers }, (_, i) => createOnce(`race/${round}`, `writer ${i}`)));
        const winners = outcomes.flatMap(({ outcome }, i) => (outcome === "created" ? [`writer ${i}`] : []));
        expect(winners).toHaveLength(1);
        expect(await text(`race/${round}`)).toBe(winners[0]);
      }
    });

    test("a file is stored byte for byte and read back as a stream", async () => {
      await using dir = await tempDir();
      const content = randomBytes(3_000_001);
      await writeFile(join(dir.path, "pack"), content);
      await store.put("files/pack", { file: join(dir.path, "pack"), sizeBytes: content.length }, neverAborted);
      await using stream = await store.open("files/pack", neverAborted);
      expect(stream?.sizeBytes).toBe(content.length);
      const chunks: Uint8Array[] = [];
      for await (const chunk of stream?.body ?? []) chunks.push(chunk);
      expect(Buffer.concat(chunks).equals(content)).toBe(true);
    });

    test("a part of an object can be read, and the size of the whole is known", async () => {
      await put("range/a", "0123456789");
      const part = async (from: number, to?: number) => {
        await using stream = await store.open("range/a", neverAborted, to === undefined ? { from } : { from, to });
        const chunks: Uint8Array[] = [];
        for await (const chunk of stream?.body ?? []) chunks.push(chunk);
        return `${Buffer.concat(chunks)} of ${stream?.sizeBytes}`;
      };
      expect(await part(0)).toBe("0123456789 of 10");
      expect(await part(4)).toBe("456789 of 10");
      expect(await part(4, 6)).toBe("45 of 10");
      expect(await part(0, 1)).toBe("0 of 10");
      expect(await part(8, 20)).toBe("89 of 10");
      for (const [from, to] of [[10], [4, 4], [-1], [0.5]] as [number, number?][]) {
        await expect(part(from, to)).rejects.toMatchObject({ code: "invalid_argument" });
      }
      await put("range/empty", "");
      await expect(store.open("range/empty", neverAborted, { from: 0, to: 1 })).rejects.toMatchObject({ code: "invalid_argument" });
      expect(await store.open("range/none", neverAborted, { from: 4 })).toBeUndefined();
    });

    test("if it has signed URLs, a client can download with them, and upload once", async ({ skip }) => {
      const { direct } = store;
      if (!direct) return skip();
      const key = "direct/a%2fb";
      const upload = await direct.signUpload(key, { sizeBytes: 5 }, 60_000);
      const send = (body: string) => fetch(upload.url, { method: "PUT", headers: upload.headers, body });
      expect((await send("12345")).status).toBeOneOf([200, 201]);
      expect((await send("54321")).status).toBeOneOf([403, 409, 412, 429]);
      const download = await direct.signDownload(key, 60_000);
      expect(await (await fetch(download.url, { headers: download.headers })).text()).toBe("12345");
      expect(await (await fetch(download.url, { headers: { Range: "bytes=1-3" } })).text()).toBe("234");
      expect(await direct.copy(key, "direct/b", 5, neverAborted)).toBe(true);
      expect(await text("direct/b")).toBe("12345");
      expect(await direct.copy("direct/absent", "direct/c", 5, neverAborted)).toBe(false);
      expect(await text("direct/c")).toBeUndefined();
    });

    test("a get refuses an object that is larger than the caller allows", async () => {
      await put("cap/a", "12345");
      await expect(store.get("cap/a", 4, neverAborted)).rejects.toMatchObject({ code: "limit_exceeded" });
      expect(await store.get("cap/a", 5, neverAborted)).toHaveLength(5);
    });

    test("keys of equal length in one folder are listed in byte order", async () => {
      const keys = ["%2", "-b", "0b", "Zb", "_b", "a-", "a.", "a0", "a_", "b0"].map((name) => `order/${name}`);
      for (const key of [...keys].reverse()) await put(key, key);
      for (const maxKeys of [1, 3, 1000]) expect((await listAll({ prefix: "order/", maxKeys })).keys).toEqual(keys);
    });

    test("each key with the prefix is listed once, whatever its length and folder", async () => {
      const keys = ["0", "a%2fb", "a-b", "a.b", "a.b.0", "a0", "a_", "ab/c", "ab/d/e", "b"].map((name) => `all/${name}`);
      for (const key of keys) await put(key, key);
      for (const maxKeys of [1, 2, 1000]) {
        expect((await listAll({ prefix: "all/", maxKeys })).keys.sort()).toEqual(keys);
        expect((await listAll({ prefix: "all/a", maxKeys })).keys.sort()).toEqual(keys.slice(1, -1));
      }
      expect((await listAll({ prefix: "all/a.b" })).keys.sort()).toEqual(["all/a.b", "all/a.b.0"]);
      expect((await listAll({ prefix: "none/" })).keys).toEqual([]);
    });

    test("slots are listed newest first, one by one and all of them", async () => {
      const slot = (n: number) => `slots/g/${(Number.MAX_SAFE_INTEGER - n).toString(16).padStart(14, "0")}`;
      const count = 600;
      for (let from = 1; from <= count; from += 50) {
        await Promise.all(Array.from({ length: 50 }, (_, i) => store.createIfAbsent(slot(from + i), Buffer.from("x"), neverAborted)));
      }
      const newest = await store.list({ prefix: "slots/g/", maxKeys: 1 }, neverAborted);
      expect(newest.objects.map(({ key }) => key)).toEqual([slot(count)]);
      const expected = Array.from({ length: count }, (_, i) => slot(count - i));
      expect(await listAll({ prefix: "slots/g/", maxKeys: 250 })).toEqual({ keys: expected, prefixes: [] });
    });

    test("a delimiter groups deeper keys, even across pages", async () => {
      for (const key of ["fold/p.a/g/1", "fold/p.a/g/2", "fold/p.a%2fb/g/1", "fold/p.b/g/1", "fold/x"]) await put(key, "x");
      for (const maxKeys of [1, 2, 1000]) {
        const { keys, prefixes } = await listAll({ prefix: "fold/", delimiter: "/", maxKeys });
        expect(prefixes.sort()).toEqual(["fold/p.a%2fb/", "fold/p.a/", "fold/p.b/"]);
        expect(keys).toEqual(["fold/x"]);
      }
      expect((await listAll({ prefix: "fold/p.a", delimiter: "/" })).prefixes.sort()).toEqual(["fold/p.a%2fb/", "fold/p.a/"]);
    });

    test("a removed object is no longer listed, and its key can be used again", async () => {
      await put("gone/a/b/c", "x");
      await store.delete("gone/a/b/c", neverAborted);
      expect(await listAll({ prefix: "gone/" })).toEqual({ keys: [], prefixes: [] });
      await put("gone/a/b/c", "again");
      expect(await text("gone/a/b/c")).toBe("again");
    });

    test("keys that could escape from the store are refused", async () => {
      for (const key of ["", "/a", "a/", "a//b", "../a", "a/../b", ".", "a/.b", "a b", "ä", "a\0b", "a\\b", `a/${"x".repeat(256)}`]) {
        await expect(store.get(key, 1, neverAborted)).rejects.toMatchObject({ code: "invalid_argument" });
        await expect(store.put(key, Buffer.from("x"), neverAborted)).rejects.toMatchObject({ code: "invalid_argument" });
        await expect(store.createIfAbsent(key, Buffer.from("x"), neverAborted)).rejects.toMatchObject({ code: "invalid_argument" });
        await expect(store.delete(key, neverAborted)).rejects.toMatchObject({ code: "invalid_argument" });
      }
    });

    test("a call with an aborted signal does nothing", async () => {
      const signal = AbortSignal.abort(new Error("gone"));
      await expect(store.get("abort/a", 1, signal)).rejects.toThrow("gone");
      await expect(store.put("abort/a", Buffer.from("x"), signal)).rejects.toThrow("gone");
      await expect(store.createIfAbsent("abort/a", Buffer.from("x"), signal)).rejects.toThrow("gone");
      await expect(store.list({ prefix: "" }, signal)).rejects.toThrow("gone");
      await expect(store.delete("abort/a", signal)).rejects.toThrow("gone");
      expect(await text("abort/a")).toBeUndefined();
    });
  });
}
