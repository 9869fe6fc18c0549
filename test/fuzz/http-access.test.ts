import { compare } from "bcrypt";
import fc from "fast-check";
import { expect, test } from "vitest";
import { CodedError, neverAborted, systemClock, systemRandom } from "../../src/base/index.ts";
import { silentLogger } from "../../src/observability/index.ts";
import { checkGrpcToken, grpcToken } from "../../src/policy/auth/grpc-token.ts";
import { checkSite } from "../../src/policy/auth/http-access.ts";
import { readCredentials } from "../../src/policy/auth/http-authenticator.ts";
import { parsePasswords } from "../../src/policy/auth/http-password-file.ts";
import { RelayCredentials } from "../../src/policy/auth/http-relay-credentials.ts";
import { Webhook } from "../../src/policy/auth/http-webhook.ts";
import { basic } from "../support/policy/http-users.ts";
import { repositoryTokens } from "../support/policy/repository-tokens.ts";

const runs = { numRuns: 3000, interruptAfterTimeLimit: 15_000 };
const bytes = fc.uint8Array({ maxLength: 60 }).map((array) => Buffer.from(array).toString("latin1"));
/** Text that mixes arbitrary characters with the pieces that its parser looks for. */
const textOf = (...pieces: string[]) =>
  fc.array(fc.oneof(fc.constantFrom(...pieces), bytes), { maxLength: 10 }).map((parts) => parts.join(""));

test("any Authorization header has credentials without control characters, or none", () => {
  const raw = textOf("Basic ", "basic", " ", "=", "YTpi", "Bearer ", ":");
  const encoded = textOf(":", "ada", "\0", "\n", "é").map((text) => `Basic ${Buffer.from(text, "latin1").toString("base64")}`);
  fc.assert(
    fc.property(fc.oneof(raw, encoded), (header) => {
      const found = readCredentials(header);
      if (found) expect(`${found.user}${found.password}`).not.toMatch(/\p{Cc}/u);
      if (found) expect(readCredentials(basic(found.user, found.password))).toEqual(found);
    }),
    runs,
  );
});

test("any user and password arrive as they were sent", () => {
  const text = fc.string({ unit: "grapheme", maxLength: 40 }).filter((value) => !/\p{Cc}/u.test(value));
  fc.assert(
    fc.property(text, text, (name, password) => {
      const user = name.replaceAll(":", "");
      expect(readCredentials(basic(user, password))).toEqual({ user, password });
    }),
    runs,
  );
});

test("any password is a valid token, no token, or refused", () => {
  const tokens = repositoryTokens(["k1", "k2"], systemClock);
  const valid = tokens.create({ repositoryId: "ab", write: false, expiresAtMs: systemClock.now() + 3_600_000 });
  const pieces = textOf("gitaly-token-1.", "w.", "r.", "99999999999.", "ab", ".", valid, valid.slice(-43));
  fc.assert(
    fc.property(pieces, (password) => {
      try {
        const grant = tokens.read(password);
        if (grant) expect(password).toBe(valid);
      } catch (error) {
        expect(CodedError.is(error, "unauthenticated")).toBe(true);
      }
    }),
    runs,
  );
});

test("any header of a relayed request is refused, unless another node made it", () => {
  const relays = new RelayCredentials(["k1", "k2"], systemClock);
  const operation = { access: "read", repository: { storageName: "default", relativePath: "a.git" } } as const;
  const visitor = { user: "ada", address: "10.0.0.1", repositoryId: "ab" };
  const valid = relays.create(visitor, "GET", operation) ?? "";
  const [facts = "", signature = ""] = valid.split(".");
  expect(relays.read(valid, "GET", operation)).toEqual(visitor);
  fc.assert(
    fc.property(textOf(valid, facts, signature, ".", "e30", "A", "="), (header) => {
      if (header !== valid) expect(() => relays.read(header, "GET", operation)).toThrow("only nodes that share a secret");
    }),
    runs,
  );
});

test("any authorization of a gRPC call is right, missing or wrong, and only the token itself is right", () => {
  const nowMs = 1_700_000_000_000;
  const valid = grpcToken("secret", nowMs);
  const [, signature = "", time = ""] = valid.slice("Bearer ".length).split(".");
  const pieces = textOf("Bearer ", "bearer ", "v2", "v1", ".", signature, time, valid, "00", "-", "9".repeat(20));
  fc.assert(
    fc.property(pieces, (header) => {
      const { kind } = checkGrpcToken(header, "secret", nowMs);
      expect(["right", "missing", "wrong"]).toContain(kind);
      if (kind === "right") expect(header.toLowerCase()).toBe(valid.toLowerCase());
    }),
    runs,
  );
});

test("any answer of a webhook lets the person in or is an error with a code", async () => {
  const parts = textOf(
    '{"version":1,"result":"allow"',
    '{"version":1,"result":"refuse"',
    ',"user":',
    ',"max_push_bytes":',
    "9",
    '"a"',
    "null",
    "}",
  );
  let body = "";
  const post = async () => ({ status: 200, body });
  const deps = { clock: systemClock, random: systemRandom, logger: silentLogger, post };
  const webhook = new Webhook({ url: "http://h", secret: undefined, timeoutMs: 1000, graceMs: 0 }, deps);
  await fc.assert(
    fc.asyncProperty(parts, async (given) => {
      body = given;
      // Each answer is for another person, because the webhook is not asked again about one that it let in.
      const question = { access: "write", credentials: { user: "ada", password: given }, address: "" } as const;
      const result = await webhook.admit(question, neverAborted).catch((error: unknown) => error);
      if (CodedError.is(result)) return;
      expect([result, given]).toEqual([expect.objectContaining({ user: expect.any(String) }), expect.stringMatching(/"allow".*}$/s)]);
    }),
    { ...runs, numRuns: 1000 },
  );
});

test("any lines of a password file are users with hashes that bcrypt accepts, or are counted as bad", async () => {
  const hash = `$2y$04$${"a".repeat(53)}`;
  const lines = fc.array(textOf("ada", ":", hash, "$2y$", "$2b$04$", "a".repeat(53), "#", " ", "\r", ":x"), { maxLength: 8 });
  await fc.assert(
    fc.asyncProperty(lines, async (given) => {
      const text = given.join("\n");
      const { hashes, badLines } = parsePasswords(text);
      expect(hashes.size + badLines.length).toBeLessThanOrEqual(text.split("\n").length);
      for (const [user, found] of hashes) {
        expect(text).toContain(`${user}:${found}`);
        expect(await compare("x", found.replace("$2y$", "$2b$"))).toBe(false);
      }
    }),
    { ...runs, numRuns: 1000 },
  );
});

test("any Host and Origin belong to this node, or are refused", () => {
  const text = textOf("localhost", "127.0.0.1", "[::1]", "evil.example", ":", "80", ".", "http://", "@", "/");
  fc.assert(
    fc.property(text, fc.option(text, { nil: undefined }), (host, origin) => {
      try {
        checkSite({ host, ...(origin === undefined ? {} : { origin }) }, new Set());
        expect(host).toMatch(/^(localhost\.?|[\d.]+|\[[\da-f:.]+\]|[\da-f:]+)(:\d*)?$/i);
      } catch (error) {
        expect(CodedError.is(error, "permission_denied")).toBe(true);
      }
    }),
    runs,
  );
});
