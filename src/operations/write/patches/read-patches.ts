import { mkdir, open, readdir } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, CodedError, trimTrailing } from "../../../base/index.ts";
import type { Draft } from "../draft.ts";

/** The commit metadata of a patch mail. */
export interface MailedPatch {
  readonly name: ByteString;
  readonly email: ByteString;
  /** In a commit's date format; undefined if the mail has no valid date. */
  readonly date: ByteString | undefined;
  readonly message: Buffer;
  /** The file that contains the diff. */
  readonly file: string;
}

const maxPatches = 10_000;
/** Maximum total size of the mails. */
const maxMailBytes = 1024 ** 3;
const maxMessageBytes = 16 * 1024 * 1024;

/** Reads the mails that `git format-patch` writes, in their order. Their files are in the draft. Errors: `git_failed`, `limit_exceeded`. */
export async function* readPatches(draft: Draft, mails: AsyncIterable<Uint8Array>, signal: AbortSignal): AsyncGenerator<MailedPatch> {
  const dir = join(draft.dir, "mails");
  await mkdir(dir);
  for await (const _count of draft.output({ command: "mailsplit", flags: ["-b", "-d8", `-o${dir}`], input: enforceLimits(mails) }, signal));
  const names = (await readdir(dir)).sort();
  for (const name of names) yield await readMail(draft, join(dir, name), signal);
}

/** Passes the bytes through. Errors: `limit_exceeded`, before git splits too many mails into files. */
async function* enforceLimits(mails: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const separator = "\nFrom ";
  let [bytes, patches, rest] = [0, 0, "\n"];
  for await (const chunk of mails) {
    const text = rest + Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength).toString("latin1");
    bytes += chunk.length;
    patches += text.split(separator).length - 1;
    if (bytes > maxMailBytes || patches > maxPatches) {
      throw new CodedError("limit_exceeded", "too many patches in one call", { maxPatches, maxMailBytes });
    }
    rest = text.slice(1 - separator.length);
    yield chunk;
  }
}

async function readMail(draft: Draft, mail: string, signal: AbortSignal): Promise<MailedPatch> {
  const [messageFile, file] = [`${mail}.message`, `${mail}.patch`];
  await using handle = await open(mail);
  const input = handle.createReadStream({ autoClose: false });
  const info = (await draft.read({ command: "mailinfo", flags: [messageFile, file], input }, signal)).toString("latin1");
  const field = (key: string) => new RegExp(`^${key}: (.*)$`, "m").exec(info)?.[1] ?? "";
  const subject = [...info.matchAll(/^Subject: (.*)$/gm)].map(([, line]) => line).join("\n");
  return {
    name: field("Author"),
    email: field("Email"),
    date: dateOf(field("Date")),
    message: cleanMessage(subject, await readMessage(messageFile)),
    file,
  };
}

async function readMessage(file: string): Promise<ByteString> {
  await using handle = await open(file);
  if ((await handle.stat()).size > maxMessageBytes)
    throw new CodedError("limit_exceeded", "the message of a patch is too long", { maxMessageBytes });
  return await handle.readFile("latin1");
}

/** Strips trailing whitespace from lines and collapses repeated empty lines, as `git am` does. */
function cleanMessage(subject: ByteString, body: ByteString): Buffer {
  const lines = `${subject}\n\n${body}`.split("\n").map((line) => trimTrailing(line, " \t\r"));
  const text = lines
    .join("\n")
    .replace(/\n{3,}/g, "\n\n")
    .replace(/^\n+|\n+$/g, "");
  return Buffer.from(text === "" ? "" : `${text}\n`, "latin1");
}

function dateOf(text: string): ByteString | undefined {
  const milliseconds = Date.parse(text);
  return Number.isNaN(milliseconds) ? undefined : `${Math.floor(milliseconds / 1000)} ${/[+-]\d{4}\b/.exec(text)?.[0] ?? "+0000"}`;
}
