import { type ByteString, foldCase, trimBytes } from "../../../base/index.ts";
import type { RefView } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";

/** A name and an email address, as in a commit or as mapped. */
export interface Identity {
  readonly name: ByteString;
  readonly email: ByteString;
}

interface Entry {
  name?: ByteString | undefined;
  email?: ByteString | undefined;
  /** For identities with this address and the name that is the key. */
  readonly byName: Map<ByteString, Pick<Entry, "name" | "email">>;
}

/** A parsed `.mailmap`, which maps the names and addresses in commits to canonical ones. */
export class Mailmap {
  readonly #entries = new Map<ByteString, Entry>();

  constructor(text: ByteString) {
    for (const line of text.split("\n")) if (!line.startsWith("#")) this.#add(line);
  }

  /** The canonical identity for one in a commit. */
  rewrite({ name, email }: Identity): Identity {
    const entry = this.#entries.get(foldCase(email));
    const proper = entry?.byName.get(foldCase(name)) ?? entry;
    return { name: proper?.name ?? name, email: proper?.email ?? email };
  }

  /** `Proper Name <proper@mail> Name in commits <mail in commits>`, where the names and one address may be missing. */
  #add(line: ByteString): void {
    const first = parseIdentity(line);
    if (!first || first.email === "") return;
    const second = parseIdentity(first.rest);
    const key = foldCase(second ? second.email : first.email);
    const entry: Entry = this.#entries.get(key) ?? { byName: new Map() };
    this.#entries.set(key, entry);
    const proper = { name: first.name || undefined, email: second ? first.email : undefined };
    if (second && second.name !== "") entry.byName.set(foldCase(second.name), proper);
    else {
      entry.name = proper.name ?? entry.name;
      entry.email = proper.email ?? entry.email;
    }
  }
}

function parseIdentity(text: ByteString): (Identity & { readonly rest: ByteString }) | undefined {
  const open = text.indexOf("<");
  const close = open === -1 ? -1 : text.indexOf(">", open);
  if (close === -1) return undefined;
  return { name: trimBytes(text.slice(0, open)), email: text.slice(open + 1, close), rest: text.slice(close + 1) };
}

/** Git reads larger files too, but they do not occur in practice. */
const maxBytes = 4 * 1024 * 1024;

/** Caches the mailmaps of the versions in use. Versions with the same refs may differ in their default branch. */
const cache = new WeakMap<RefView, { readonly head: ByteString; readonly mailmap: Mailmap | undefined }>();

/** The `.mailmap` in the default branch; undefined if there is none. Errors: those of `RepositoryVersion.readObject`. */
export async function readMailmap(
  version: Pick<RepositoryVersion, "refs" | "head" | "readObject" | "describeObject">,
  signal: AbortSignal,
): Promise<Mailmap | undefined> {
  const { refs, head } = version;
  const cached = cache.get(refs);
  if (cached?.head === head) return cached.mailmap;
  const mailmap = await readFrom(version, signal);
  const tip = refs.get(head);
  // Do not cache a miss from a version that has only the objects of a push in progress: it shares its refs with versions that can read the
  // tip.
  if (mailmap || !tip || (await version.describeObject(tip.oid, {}, signal))) cache.set(refs, { head, mailmap });
  return mailmap;
}

async function readFrom(
  version: Pick<RepositoryVersion, "refs" | "head" | "readObject" | "describeObject">,
  signal: AbortSignal,
): Promise<Mailmap | undefined> {
  const tip = version.refs.get(version.head);
  if (!tip) return undefined;
  const options = { as: "tree", path: ".mailmap" } as const;
  const info = await version.describeObject(tip.oid, options, signal);
  if (info?.type !== "blob" || info.sizeBytes > maxBytes) return undefined;
  const blob = await version.readObject(info.oid, {}, signal);
  return blob && new Mailmap(Buffer.from(blob.content.buffer, blob.content.byteOffset, blob.content.byteLength).toString("latin1"));
}
