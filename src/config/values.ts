import { isIPv6 } from "node:net";
import { isAbsolute } from "node:path";
import { fileURLToPath } from "node:url";
import * as z from "zod";
import { parseAddressParts, parseDuration, parseLifetime, parseSize, standardPostgresUrl } from "../base/index.ts";
import { maxWeight } from "../routing/index.ts";
import { type HostPort, type ListenerSyntax, type PeerAddress, parseListenAddress, parsePeerAddress } from "./addresses.ts";
import { hasUserInfo } from "./urls.ts";

const maxTextLength = 4096;

/** Input that `read` converts to a value. If `read` returns a string, that is the problem. */
function parsed<T extends object | number>(input: z.ZodType<string | number>, read: (text: string) => T | string): z.ZodType<T> {
  return input.transform((value, context) => {
    const result = read(String(value));
    if (typeof result !== "string") return result;
    context.addIssue(result);
    return z.NEVER;
  });
}

/** Text of 1 to `maxLength` characters without control characters. */
export function text(maxLength = maxTextLength) {
  return z
    .string("must be a string")
    .min(1, "must not be empty")
    .max(maxLength, `must be at most ${maxLength} characters`)
    .refine((value) => !/\p{Cc}/u.test(value), "must not contain control characters");
}

/** One of `names`. */
export function oneOf<const T extends string>(...names: T[]) {
  return z.enum(names, `must be ${names.map((name) => `"${name}"`).join(" or ")}`);
}

/** The levels that Gitaly has and this server does not. */
const otherLevels: Readonly<Record<string, string>> = { trace: "debug", warning: "warn", fatal: "error", panic: "error" };

/** The log level, case-insensitive. */
export const logLevel = z.preprocess(
  (value) => {
    const name = typeof value === "string" ? value.toLowerCase() : value;
    return typeof name === "string" && Object.hasOwn(otherLevels, name) ? otherLevels[name] : name;
  },
  oneOf("debug", "info", "warn", "error"),
);

/** true or false. */
export const flag = z.boolean("must be true or false");

/** An integer from `min` to `max`. */
export function integer(min: number, max: number) {
  return z
    .number(`must be a whole number from ${min} to ${max}`)
    .refine((value) => Number.isInteger(value) && value >= min && value <= max, {
      message: `must be a whole number from ${min} to ${max}`,
    });
}

/** Weight of a node in the ring. */
export const weight = z
  .number("must be a number above 0")
  .refine((value) => value > 0 && value <= maxWeight, `must be above 0 and at most ${maxWeight}`);

/** A finite number from `min` to `max`. */
export function numberFrom(min: number, max = 1e9) {
  const message = max === 1e9 ? `must be a number from ${min}` : `must be a number from ${min} to ${max}`;
  return z.number(message).refine((value) => value >= min && value <= max, message);
}

/** An unsigned 64-bit integer. */
export const uint64 = z
  .union([z.bigint(), z.number().refine(Number.isSafeInteger).transform(BigInt)], "must be a whole number from 0 to 18446744073709551615")
  .refine((value) => value >= 0n && value < 2n ** 64n, "must be a whole number from 0 to 18446744073709551615");

const durationInput = z.union([z.string(), z.number()], 'must be a duration with its unit, like "10s" or "1m30s"');

/** A duration such as `10s`, from `minMs` to `maxMs`; the value is in milliseconds. */
export function duration(minMs: number, maxMs: number): z.ZodType<number> {
  return parsed(durationInput, (value) => {
    const ms = parseDuration(value);
    return typeof ms === "string" || (ms >= minMs && ms <= maxMs) ? ms : `must be from ${minMs / 1000}s to ${maxMs / 1000}s`;
  });
}

/** A duration from a minute to ten years; the value is in milliseconds. */
export const lifetime: z.ZodType<number> = parsed(durationInput, parseLifetime);

/** Bytes: an integer, or text with a unit such as `10GiB`. */
export const size: z.ZodType<number> = parsed(
  z.union([z.number(), z.string()], 'must be a number of bytes, or text like "10GiB"'),
  parseSize,
);

/** For an integer key of Gitaly: also accepts text with a unit, which `read` converts to the key's unit. */
export function orWithUnit(schema: z.ZodType<number>, read: (text: string) => number | string): z.ZodType<number> {
  return z.preprocess((value, context) => {
    const result = typeof value === "string" ? read(value) : value;
    if (typeof result === "string") context.addIssue(result);
    return result;
  }, schema);
}

/** The address of a listener. */
export function listenAddress(syntax: ListenerSyntax): z.ZodType<HostPort> {
  return parsed(text(), (value) => parseListenAddress(value, syntax));
}

/** A name or an address without a port. The value has no brackets. */
export const host: z.ZodType<string> = text(255).transform((value, context) => {
  // No port is expected, so an IPv6 address is not ambiguous.
  const parts = parseAddressParts(isIPv6(value) ? `[${value}]` : value);
  if (typeof parts !== "string" && parts.scheme === "" && parts.port === undefined) return parts.host;
  context.addIssue("must be a host name or an IP address, without a port");
  return z.NEVER;
});

/** The address of a peer, parsed, with its original text. */
export const peerAddress: z.ZodType<PeerAddress & { readonly text: string }> = parsed(text(), (value) => {
  const peer = parsePeerAddress(value);
  return typeof peer === "string" ? peer : { ...peer, text: value };
});

/** Base64 of 16, 24 or 32 bytes. It stays text, because bytes cannot be frozen. */
export const encryptionKey = z.string("must be a string").refine((value) => {
  const bytes = Buffer.from(value, "base64");
  return [16, 24, 32].includes(bytes.length) && bytes.toString("base64") === value;
}, "must be base64 of 16, 24 or 32 bytes, as gitaly keygen prints it");

/** A list of at most 1000 entries that `item` accepts. */
export function list<T>(item: z.ZodType<T>) {
  return z.array(item, "must be a list of strings").max(1000, "must have at most 1000 entries");
}

/** One `[[storage]]` table. URLs contain the name, so it cannot be `.` or `..` or contain `/`. */
const storage = z.strictObject(
  {
    name: text(255).refine((name) => !name.includes("/") && name !== "." && name !== "..", 'must not contain "/" nor be "." or ".."'),
    path: text(),
    // Gitaly's example files have these lines below a table that is commented out, so they end up in the last storage.
    dir: z.string().optional(),
    sentry_environment: z.string().optional(),
  },
  {
    error: (issue) =>
      issue.code === "unrecognized_keys" ? `has a name and a path, and no ${issue.keys.join(", ")}` : "must be a table with name and path",
  },
);

/** `[[storage]]` tables. */
export const storages = z.array(storage, "must be [[storage]] tables in the file, each with a name and a path");

/** One value that `item` accepts, or a list of at least one. The result is a list. */
export function oneOrMore<T>(item: z.ZodType<T>) {
  return z.preprocess((value) => (typeof value === "string" ? [value] : value), list(item).min(1, "must not be empty"));
}

/** A secret that third-party software may have generated. Rejects `***`, the mask in the output of `config show`. */
export const sharedSecret = text(1024).refine((value) => value !== "***", "is masked; give the secret itself");

/** A secret that signs tokens. */
export const signingSecret = z
  .string("must be a string")
  .refine((value) => Buffer.byteLength(value) >= 16 && value.length <= 1024, "must have 16 bytes or more, at most 1024 characters");

/** `http://HOST[:PORT][/PATH]` without a trailing slash. */
export const httpUrl = text().transform((value, context) => {
  const url = URL.canParse(value) ? new URL(value) : undefined;
  if (url && /^https?:$/.test(url.protocol) && !hasUserInfo(value) && url.search === "" && url.hash === "")
    return value.trim().replace(/\/+$/, "");
  context.addIssue("must be http://HOST[:PORT], without a user, a query or a fragment");
  return z.NEVER;
});

/** `http://` or `https://`, with any user, path and query. It is requested as written. */
export const webhookUrl: z.ZodType<string> = text()
  .trim()
  .superRefine((value, context) => {
    const problem = webhookUrlProblem(value);
    if (problem !== undefined) context.addIssue(problem);
  });

function webhookUrlProblem(url: string): string | undefined {
  if (!/^https?:/i.test(url)) return "must start with http:// or https://";
  if (url.includes("***")) return "is masked; give the URL itself";
  if (url.includes("#")) return 'must not contain "#", because a fragment is never sent; write it as %23';
  if (URL.canParse(url)) return undefined;
  return 'must be http://[USER:PASSWORD@]HOST[:PORT][/PATH][?QUERY]; in a password, write "/" as %2F and "?" as %3F';
}

/** Like `webhookUrl`, or `http+unix://` and the escaped absolute path of a socket. */
export const gitlabUrl: z.ZodType<string> = text()
  .trim()
  .superRefine((value, context) => {
    if (/^http\+unix:\/\/%2[Ff]([\w.~-]|%2[Ff])+$/.test(value)) return;
    const problem = /^https?:/i.test(value)
      ? webhookUrlProblem(value)
      : "must be http://HOST[:PORT], https://HOST[:PORT], or http+unix:// and the path of a socket with its slashes as %2F";
    if (problem !== undefined) context.addIssue(problem);
  });

/** The URL of a directory or a bucket. The store's driver validates the rest. */
export const objectStorageUrl = text().refine(
  (value) => isBucketUrl(value) || isDirectoryUrl(value),
  'must be /DIRECTORY, ./DIRECTORY, file:///DIRECTORY, s3://BUCKET/PREFIX?endpoint=…&region=…, gs://BUCKET/PREFIX or azblob://CONTAINER/PREFIX?storage_account=…; in a secret, write "/" as %2F',
);

function isBucketUrl(value: string): boolean {
  if (!URL.canParse(value)) return false;
  const { protocol, hostname, pathname } = new URL(value);
  // A secret with an unescaped slash ends up in the path, where it would not be masked.
  return ["s3:", "gs:", "azblob:"].includes(protocol) && hostname !== "" && !pathname.includes("@");
}

function isDirectoryUrl(value: string): boolean {
  if (!URL.canParse(value) || new URL(value).protocol !== "file:") return false;
  try {
    return isAbsolute(fileURLToPath(value));
  } catch {
    return false;
  }
}

/** `postgres://…`, or another form that the driver takes. The slashes are required, because a password would not be recognised without them. */
export const databaseUrl = text().refine(
  (value) => URL.canParse(standardPostgresUrl(value)) && /^postgres(ql)?:\/\//.test(standardPostgresUrl(value)),
  "must be postgres://[USER[:PASSWORD]@]HOST[:PORT]/NAME",
);

/** `redis://…`, or `rediss://…` over TLS. */
export const redisUrl = text().refine(
  (value) => URL.canParse(value) && /^rediss?:\/\//i.test(value),
  "must be redis://[USER[:PASSWORD]@]HOST[:PORT][/DB]",
);

/** A database server that takes its other parameters from the primary's URL. */
export const serverAddress = text(260)
  .trim()
  .refine((value) => {
    const parts = parseAddressParts(value);
    // The driver gets the text, in which an IPv6 address needs its brackets.
    return typeof parts !== "string" && parts.host !== "" && parts.port !== 0 && !value.includes("/") && !isIPv6(value);
  }, "must be HOST or HOST:PORT");

/** A node name of 1 to 128 allowed characters. */
export const nodeName = z.string("must be a string").regex(/^[A-Za-z0-9._:-]{1,128}$/, "must be 1 to 128 of A-Z a-z 0-9 . _ : -");
