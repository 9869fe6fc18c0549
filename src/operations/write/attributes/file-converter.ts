import { createHash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import {
  type ByteString,
  CodedError,
  decodeLfsPointer,
  displayText,
  encodeLfsPointer,
  lfsPointerCutoffBytes,
  nextSlice,
  type RepositoryName,
  Slices,
} from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import type { AttributeLookup } from "../../read/index.ts";
import type { FileChange } from "../files/file-change.ts";
import { isRegularFile } from "../files/file-mode.ts";
import type { NewContent, NewContents } from "../files/new-contents.ts";
import { TreeDraft } from "../files/tree-draft.ts";
import type { LfsWriter } from "../lfs/new-pointers.ts";
import { type Blob, contentOf, PendingBlobs } from "./pending-blobs.ts";
import { convertText, isEncodable, textStats } from "./text-content.ts";
import { treeAttributes } from "./tree-attributes.ts";

const messages = {
  filter: ".gitattributes selects a filter for this path that the server cannot run; commit the file from a clone",
  encoding:
    ".gitattributes sets working-tree-encoding for this path, so git stores it as UTF-8; send the content as UTF-8, with only characters of that encoding",
  "other LFS server":
    ".gitattributes selects filter=lfs for this path, and .lfsconfig names the LFS server; upload the object there and commit its pointer",
  "moved pointer": "the file is in LFS, and .gitattributes does not select filter=lfs for its new path; send its content with the move",
} as const;

/** A file cannot be committed as its attributes demand. */
export class AttributeRefused extends CodedError {
  readonly path: ByteString;

  constructor(problem: keyof typeof messages, path: ByteString) {
    super("failed_precondition", messages[problem], { path: displayText(path.slice(0, 200)) });
    this.path = path;
  }
}

/** How `git add` converts a file, according to its attributes. */
interface Conversion {
  /** The name of the filter driver. */
  readonly filter: ByteString | undefined;
  /** The `working-tree-encoding`, unless it is UTF-8. */
  readonly encoding: ByteString | undefined;
  /** Whether CRLF becomes LF. `auto`: only in content that looks like text. */
  readonly text: boolean | "auto";
  /** Whether `$Id: …$` becomes `$Id$`. */
  readonly ident: boolean;
}

const textStates: ReadonlyMap<ByteString | undefined, Conversion["text"]> = new Map<ByteString, Conversion["text"]>([
  ["set", true],
  ["input", true],
  ["unset", false],
  ["auto", "auto"],
]);

/** Where converted content goes. */
export interface ConversionOutput {
  readonly contents: NewContents;
  readonly lfs: LfsWriter;
  /** Gets the LFS objects. */
  readonly repository: RepositoryName;
}

/** A commit before the conversion. */
interface PendingCommit {
  /** Has the parent. */
  readonly base: RepositoryVersion;
  readonly parent: string | undefined;
  /** With the changes applied. */
  readonly tree: TreeDraft;
  readonly changes: readonly FileChange[];
}

/** Converts the files of a commit as `git add` would, by the `.gitattributes` files of that commit. */
export class FileConverter {
  readonly #commit: PendingCommit;
  readonly #output: ConversionOutput;
  readonly #signal: AbortSignal;
  readonly #blobs: PendingBlobs;
  readonly #oldTree: TreeDraft;
  readonly #attributes: AttributeLookup;
  readonly #oldAttributes: AttributeLookup;

  constructor(commit: PendingCommit, output: ConversionOutput, signal: AbortSignal) {
    this.#commit = commit;
    this.#output = output;
    this.#signal = signal;
    this.#blobs = new PendingBlobs(commit.base, commit.changes);
    this.#oldTree = new TreeDraft(commit.base, commit.parent);
    const read = async (oid: string) => contentOf(await this.#blobs.open(oid, signal));
    this.#attributes = treeAttributes(commit.tree, read);
    this.#oldAttributes = treeAttributes(this.#oldTree, read);
  }

  /** Converts the written and moved files in the tree. Returns the new contents that it has then. Errors: `AttributeRefused`. */
  async convertAll(): Promise<readonly NewContent[]> {
    const { tree, changes } = this.#commit;
    const contents: NewContent[] = [];
    const slices = new Slices();
    for (const [path, origin] of originsOf(changes)) {
      if (slices.isOver(8)) await nextSlice();
      const { mode = 0, oid } = (await tree.find(path, this.#signal)) ?? {};
      if (oid === undefined) continue;
      const converted = isRegularFile(mode) ? await this.#convert(path, oid, origin) : undefined;
      if (converted) await tree.set(path, { mode, oid: converted.oid }, this.#signal);
      const content = converted ?? this.#blobs.newContent(oid);
      if (content) contents.push(content);
    }
    return contents;
  }

  /** Undefined if the blob stays as it is. */
  async #convert(path: ByteString, oid: string, origin: ByteString | undefined): Promise<NewContent | undefined> {
    const conversion = conversionOf(await this.#attributes.of(path, this.#signal));
    const before = origin === undefined ? undefined : conversionOf(await this.#oldAttributes.of(origin, this.#signal));
    const leavesLfs = before?.filter === "lfs" && conversion.filter !== "lfs";
    if (isDeepStrictEqual(conversion, before) || (isVerbatim(conversion) && !leavesLfs)) return undefined;
    const blob = await this.#blobs.open(oid, this.#signal);
    if (leavesLfs && (await isPointer(blob))) throw new AttributeRefused("moved pointer", path);
    if (conversion.filter === "lfs") return await this.#toPointer(path, blob);
    if (conversion.filter !== undefined && conversion.filter !== before?.filter) throw new AttributeRefused("filter", path);
    return await this.#toText(path, blob, conversion);
  }

  async #toPointer(path: ByteString, blob: Blob): Promise<NewContent | undefined> {
    if (blob.sizeBytes === 0 || (await isPointer(blob))) return undefined;
    if (await this.#namesLfsServer()) throw new AttributeRefused("other LFS server", path);
    const hash = createHash("sha256");
    for await (const chunk of blob.read()) hash.update(chunk);
    const object = { oid: hash.digest("hex"), size: blob.sizeBytes };
    await this.#output.lfs.add(this.#output.repository, object, blob.read(), this.#signal);
    return await this.#store([encodeLfsPointer(object)]);
  }

  async #toText(path: ByteString, blob: Blob, { encoding, text, ident }: Conversion): Promise<NewContent | undefined> {
    if (encoding !== undefined && !(await isEncodable(blob.read(), encoding))) throw new AttributeRefused("encoding", path);
    const { hasCrlf, isBinary } = await textStats(blob.read());
    const crlf = hasCrlf && (text === "auto" ? !isBinary && !(await this.#hadCrlf(path)) : text);
    return crlf || ident ? await this.#store(convertText(blob.read(), { crlf, ident })) : undefined;
  }

  /** With `text=auto`, git does not normalize a file that was committed with CRLF. */
  async #hadCrlf(path: ByteString): Promise<boolean> {
    const blob = await this.#fileIn(this.#oldTree, path);
    const stats = blob && (await textStats(blob.read()));
    return stats?.hasCrlf === true && !stats.isBinary;
  }

  /** Whether clones download LFS objects from a URL that need not be this repository's. */
  async #namesLfsServer(): Promise<boolean> {
    const blob = await this.#fileIn(this.#commit.tree, ".lfsconfig");
    return blob !== undefined && /^[ \t]*(?:lfs)?url[ \t]*=/im.test((await contentOf(blob)).toString("latin1"));
  }

  async #fileIn(tree: TreeDraft, path: ByteString): Promise<Blob | undefined> {
    const { mode = 0, oid } = (await tree.find(path, this.#signal)) ?? {};
    return oid !== undefined && isRegularFile(mode) ? await this.#blobs.open(oid, this.#signal) : undefined;
  }

  async #store(chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>): Promise<NewContent> {
    for await (const chunk of chunks) await this.#output.contents.add(chunk);
    return await this.#output.contents.finish();
  }
}

/** The paths that get content. Each maps to the path in the parent from which that was moved, or to undefined if it is new. */
function originsOf(changes: readonly FileChange[]): ReadonlyMap<ByteString, ByteString | undefined> {
  const origins = new Map<ByteString, ByteString | undefined>();
  for (const change of changes) {
    if ("content" in change && change.content) origins.set(change.path, undefined);
    else if (change.kind === "move") origins.set(change.path, origins.has(change.from) ? origins.get(change.from) : change.from);
  }
  return origins;
}

async function isPointer(blob: Blob): Promise<boolean> {
  return blob.sizeBytes < lfsPointerCutoffBytes && decodeLfsPointer(await contentOf(blob)) !== undefined;
}

/** The conversion for a path with these attributes. */
function conversionOf(attributes: ReadonlyMap<ByteString, ByteString>): Conversion {
  const value = (name: string) => {
    const state = attributes.get(name);
    return state === "set" || state === "unset" || state === "" ? undefined : state;
  };
  const encoding = value("working-tree-encoding");
  const hasEol = value("eol") === "lf" || value("eol") === "crlf";
  return {
    filter: value("filter"),
    encoding: /^utf-?8$/i.test(encoding ?? "") ? undefined : encoding,
    // `crlf` is the former name of `text`.
    text: textStates.get(attributes.get("text")) ?? textStates.get(attributes.get("crlf")) ?? hasEol,
    ident: attributes.get("ident") === "set",
  };
}

/** Whether `git add` stores any content as it is. */
function isVerbatim({ filter, encoding, text, ident }: Conversion): boolean {
  return filter === undefined && encoding === undefined && text === false && !ident;
}
