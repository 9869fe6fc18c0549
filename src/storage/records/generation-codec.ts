import { type ByteString, CodedError, checkRelativePath } from "../../base/index.ts";
import type { Artifact__Output } from "../../proto/gen/gitaly_gossip/v1/Artifact.ts";
import type {
  _gitaly_gossip_v1_Generation_SymbolicRef__Output,
  Generation__Output,
  Generation as Message,
} from "../../proto/gen/gitaly_gossip/v1/Generation.ts";
import type { Pack__Output } from "../../proto/gen/gitaly_gossip/v1/Pack.ts";
import { messageCodec } from "../../proto/index.ts";
import {
  defaultHead,
  isBranchPattern,
  isRefName,
  maxProtectedBranches,
  maxSymbolicRefs,
  mayPointAt,
  noSymbolicRefs,
  type ProtectedBranches,
  type SymbolicRefs,
} from "../../refs/index.ts";
import { damageError } from "./damage-error.ts";
import { describePin, type FormatPin, formatOf, newestRecordFormat } from "./formats.ts";
import type { Artifact, Generation, Pack, UnknownFields } from "./generation.ts";
import { digestOfBytes } from "./generation.ts";
import { type ArtifactExt, idByteCount, isId, parseArtifactName } from "./keys.ts";
import { verifyChecksum, withChecksum } from "./record-checksum.ts";
import { findUnknownFields } from "./unknown-fields.ts";

const codec = messageCodec<Message, Generation__Output>("gitaly_gossip.v1.Generation");

/** Limits of a record, which writers and readers check. */
export const generationLimits = {
  recordBytes: 8 * 1024 * 1024,
  packs: 10_000,
  refTables: 64,
  inlineRefTableBytes: 64 * 1024,
  trash: 20_000,
  ancestors: 64,
  holders: 32,
  leaseTermMs: 30_000,
  textLength: 256,
} as const;

/** The bound for reading a slot. Release 0.2.0 made the placeholder of a lost record a little longer than the record. */
export const maxSlotBytes = generationLimits.recordBytes + 1024;

/** The decoder keeps numbers that the .proto file does not define, so a key may be missing. */
const states: Readonly<Partial<Record<string, Generation["state"]>>> = { STATE_LIVE: "live", STATE_DELETED: "deleted" };
const objectFormats: Readonly<Partial<Record<string, Generation["objectFormat"]>>> = {
  OBJECT_FORMAT_SHA1: "sha1",
  OBJECT_FORMAT_SHA256: "sha256",
};

/** Whether the successor of this generation is certain to keep a commit-graph. */
export function canStoreCommitGraph({ format }: Generation): boolean {
  return format >= formatOf.laterFields;
}

/** A generation that is not encoded yet. */
export type GenerationDraft = Omit<Generation, "digest">;

/**
 * Encodes a record, and returns the generation as every reader will decode it. `sharedFormat` is the newest format that every live node
 * reads, and `pin` has the newest that the operator allows; optional fields that need a newer one are left out.
 * Errors: `failed_precondition` if a required field needs a newer one; `limit_exceeded`; `internal` if no reader would accept the record.
 */
export function encodeGeneration(
  draft: GenerationDraft,
  sharedFormat: number,
  pin?: FormatPin,
): { bytes: Uint8Array; generation: Generation } {
  const limits = generationLimits;
  const writableFormat = Math.min(sharedFormat, pin?.format ?? sharedFormat);
  const {
    headChosen,
    later,
    change: _change,
    lastDrop: _lastDrop,
    expiresAtMs,
    commitGraph,
    ancestors,
    symbolicRefs,
    protectedBranches,
    holders,
    sameAs,
    ...known
  } = draft;
  checkCount("symbolic refs", symbolicRefs.size, maxSymbolicRefs);
  checkCount("protected patterns", protectedBranches.length, maxProtectedBranches);
  checkCount("ancestors", ancestors.length, limits.ancestors);
  const extension: Message = {
    // Encoded only if it differs from what a reader would infer.
    ...(headChosen === impliesChosen(draft.head) ? {} : { headChosen }),
    ...(writableFormat >= formatOf.change ? { change: changeMessage(draft, writableFormat) } : {}),
    ...(expiresAtMs > 0 ? { expiresAtMs } : {}),
    ...(commitGraph ? { commitGraph } : {}),
    ...(ancestors.length > 0 ? { ancestors: ancestors.map((id) => Buffer.from(id, "hex")) } : {}),
    ...(symbolicRefs.size > 0 ? { symbolicRefs: Array.from(symbolicRefs, symbolicRefMessage) } : {}),
    ...(protectedBranches.length > 0 ? { protectedBranches: protectedBranches.map((pattern) => Buffer.from(pattern, "latin1")) } : {}),
    ...(holders.length > 0 ? { holders: holders.map(({ id, termMs }) => ({ leaseId: Buffer.from(id, "hex"), termMs })) } : {}),
    ...(sameAs === undefined ? {} : { sameAs: Buffer.from(sameAs, "hex") }),
  };
  // Once a repository has a record of some format, all its readers support that format.
  const readableFormat = Math.max(draft.format, writableFormat);
  const extensible = readableFormat >= formatOf.laterFields;
  const neededFormat = formatNeededBy(draft);
  if (neededFormat > readableFormat) throw unsupportedFormatError(draft.path, neededFormat, pin);
  const extended = extensible && Object.keys(extension).length > 0;
  const hasChecksum = readableFormat >= formatOf.checksum;
  const encoded = codec.encode({
    ...known,
    ...(extended ? { ...extension, format: Math.max(draft.format, neededFormat, formatOf.laterFields) } : {}),
    ...(hasChecksum ? { format: Math.max(draft.format, neededFormat, formatOf.checksum) } : {}),
    parentDigest: Buffer.from(draft.parentDigest, "hex"),
    state: draft.state === "live" ? "STATE_LIVE" : "STATE_DELETED",
    objectFormat: draft.objectFormat === "sha1" ? "OBJECT_FORMAT_SHA1" : "OBJECT_FORMAT_SHA256",
    head: Buffer.from(draft.head, "latin1"),
    refTables: [...draft.refTables],
    packs: [...draft.packs],
    trash: { ...draft.trash },
  });
  const fields = later ? Buffer.concat([encoded, later.bytes]) : encoded;
  const bytes = hasChecksum ? withChecksum(fields) : fields;
  if (bytes.length > limits.recordBytes || draft.packs.length > limits.packs || draft.refTables.length > limits.refTables) {
    throw new CodedError("limit_exceeded", "the repository has too many packs; it must be compacted first", {
      packs: draft.packs.length,
      refTables: draft.refTables.length,
      recordBytes: bytes.length,
    });
  }
  try {
    return { bytes, generation: decodeGeneration(bytes, { n: draft.n, path: draft.path }) };
  } catch (cause) {
    // A slot is never emptied, so a record that no reader accepts would make its repository permanently unusable.
    const problem = CodedError.is(cause) ? cause.fields["problem"] : undefined;
    throw new CodedError("internal", "a generation record that no one could read was not written", { problem }, { cause });
  }
}

function checkCount(what: string, count: number, limit: number): void {
  if (count > limit) throw new CodedError("limit_exceeded", `the repository has too many ${what}: it may have ${limit}`, { limit });
}

function changeMessage({ txid, change, lastDrop }: GenerationDraft, writableFormat: number): NonNullable<Message["change"]> {
  // A long user name is no reason to refuse a write.
  const described = change && { kind: change.kind, actor: change.actor.slice(0, generationLimits.textLength - change.kind.length) };
  const entries = writableFormat >= formatOf.outbox && change?.outbox?.map(({ id, moved }) => ({ id: Buffer.from(id, "hex"), moved }));
  return { txid, ...described, ...(lastDrop === undefined ? {} : { lastDrop }), ...(entries && { outbox: { entries } }) };
}

/** The lowest format that can hold the fields which must not be left out. */
function formatNeededBy({ holders, sameAs, protectedBranches, symbolicRefs, expiresAtMs, ancestors }: GenerationDraft): number {
  if (holders.length > 0 || sameAs !== undefined) return formatOf.leases;
  if (protectedBranches.length > 0) return formatOf.protection;
  if (symbolicRefs.size > 0) return formatOf.symbolicRefs;
  return expiresAtMs > 0 || ancestors.length > 0 ? formatOf.laterFields : 1;
}

function unsupportedFormatError(relativePath: string, neededFormat: number, pin: FormatPin | undefined): CodedError {
  const message =
    pin && neededFormat > pin.format
      ? `this needs record format ${neededFormat}, but ${describePin(pin)}; raise or remove the key once you no longer need to roll back`
      : "a node of the cluster may run an older version that cannot read this; upgrade or start it first";
  return new CodedError("failed_precondition", message, { relativePath });
}

/**
 * Decodes a record and validates every field. `expected.path` is omitted only by a caller that compares the path with the key itself.
 * `newestFormat` is the newest that this reader supports. Errors: `corrupt`; `failed_precondition` for a record that only newer versions
 * can read.
 */
export function decodeGeneration(
  bytes: Uint8Array,
  expected: { n: number; path?: string },
  newestFormat: number = newestRecordFormat,
): Generation {
  ensure(bytes.length <= generationLimits.recordBytes, "record is too large");
  const checksum = verifyChecksum(bytes);
  ensure(checksum !== "invalid", "checksum does not match");
  let message: Generation__Output;
  let later: UnknownFields | undefined;
  try {
    message = codec.decode(bytes);
    later = findUnknownFields(bytes);
  } catch {
    throw corrupt("record is not a protobuf message");
  }
  const { format } = message;
  // Checked before the format is trusted: damage must look like neither an older nor a newer version's record.
  ensure(format < formatOf.checksum || checksum === "valid", "checksum is missing");
  if (format > newestFormat) {
    throw new CodedError("failed_precondition", "a newer version wrote this repository's newest record; upgrade this node", {
      format,
      newestFormat,
    });
  }
  ensure(format >= lowestFormat(message, later), "record has a field that its format does not allow");
  const n = integer(message.n, "n");
  ensure(n === expected.n, "record is not of its slot");
  ensure(message.parentDigest.length === (n === 1 ? 0 : 32), "parent digest has a wrong length");
  ensure(isId(message.txid) && isId(message.repoId) && isId(message.poolId), "an id is malformed");
  ensure(expected.path === undefined || message.path === expected.path, "record is of another path");
  checkPath(message.path);
  const state = states[message.state];
  ensure(state !== undefined, "state is unknown");
  const objectFormat = objectFormats[message.objectFormat];
  ensure(objectFormat !== undefined, "object format is unknown");
  const head = message.head.toString("latin1");
  ensure(isRefName(head), "HEAD names no reference");
  const limits = generationLimits;
  ensure(message.packs.length <= limits.packs && message.refTables.length <= limits.refTables, "record names too many artifacts");
  ensure(message.inlineRefTable.length <= limits.inlineRefTableBytes, "inline ref table is too large");
  const listsAreEmpty = message.packs.length + message.refTables.length + message.inlineRefTable.length === 0;
  ensure(state === "live" || listsAreEmpty, "a deleted repository names artifacts");
  const settings = message.settings ?? { replicas: 0, placement: "" };
  ensure(message.writer.length <= limits.textLength && settings.placement.length <= limits.textLength, "a text is too long");
  return {
    format,
    n,
    parentDigest: message.parentDigest.toString("hex"),
    txid: message.txid,
    writer: message.writer,
    writtenAtMs: integer(message.writtenAtMs, "writtenAtMs"),
    state,
    repoId: message.repoId,
    poolId: message.poolId,
    path: message.path,
    objectFormat,
    createdAtMs: integer(message.createdAtMs, "createdAtMs"),
    head,
    headChosen: message.headChosen ?? impliesChosen(head),
    symbolicRefs: symbolicRefs(message.symbolicRefs),
    protectedBranches: protectedBranches(message.protectedBranches),
    refTables: message.refTables.map((table) => artifact(table, "refs")),
    inlineRefTable: new Uint8Array(message.inlineRefTable),
    packs: message.packs.map(pack),
    settings: { replicas: settings.replicas, placement: settings.placement },
    pruneEpoch: integer(message.pruneEpoch, "pruneEpoch"),
    gcEpoch: integer(message.gcEpoch, "gcEpoch"),
    bumpGen: integer(message.bumpGen, "bumpGen"),
    trash: trash(message.trash),
    ...extension(message, state),
    ...leaseFields(message, state),
    ...(later ? { later } : {}),
    digest: digestOfBytes(bytes),
  };
}

/** The lowest format that allows all fields of a record. */
function lowestFormat(message: Generation__Output, later: UnknownFields | undefined): number {
  if (message.holders.length > 0 || message.sameAs.length > 0) return formatOf.leases;
  if (message.protectedBranches.length > 0) return formatOf.protection;
  if (message.checksum.length > 0) return formatOf.checksum;
  if (message.symbolicRefs.length > 0) return formatOf.symbolicRefs;
  const extended = later || message.headChosen !== undefined || message.change || message.commitGraph || message.ancestors.length > 0;
  return extended ? formatOf.laterFields : 1;
}

/** The fields beyond format 1 that every reader may ignore. */
function extension(
  message: Generation__Output,
  state: Generation["state"],
): Pick<Generation, "change" | "lastDrop" | "expiresAtMs" | "commitGraph" | "ancestors"> {
  // A node that does not know the field copies it from the generation before.
  const change = message.change?.txid === message.txid ? message.change : undefined;
  ensure((change?.kind.length ?? 0) + (change?.actor.length ?? 0) <= generationLimits.textLength, "a text is too long");
  const { ancestors } = message;
  ensure(ancestors.length <= generationLimits.ancestors && ancestors.every((id) => id.length === idByteCount), "ancestors are malformed");
  const outbox = change?.outbox?.entries.map(({ id, moved }) => ({ id: id.toString("hex"), moved: new Uint8Array(moved) }));
  return {
    change: change && { kind: change.kind, actor: change.actor, ...(outbox && { outbox }) },
    lastDrop: change?.lastDrop === undefined ? undefined : integer(change.lastDrop, "lastDrop"),
    expiresAtMs: integer(message.expiresAtMs, "expiresAtMs"),
    // A node that does not know the field copies it even when it removes the repository.
    commitGraph: message.commitGraph && state === "live" ? artifact(message.commitGraph, "graph") : undefined,
    ancestors: ancestors.map((id) => id.toString("hex")),
  };
}

function leaseFields({ holders, sameAs }: Generation__Output, state: Generation["state"]): Pick<Generation, "holders" | "sameAs"> {
  const limits = generationLimits;
  ensure(holders.length <= (state === "live" ? limits.holders : 0), "record has too many holders");
  const areValid = holders.every(({ leaseId, termMs }) => leaseId.length === idByteCount && termMs > 0 && termMs <= limits.leaseTermMs);
  ensure(areValid && (sameAs.length === 0 || sameAs.length === 32), "holders are malformed");
  return {
    holders: holders.map(({ leaseId, termMs }) => ({ id: leaseId.toString("hex"), termMs })),
    ...(sameAs.length > 0 ? { sameAs: sameAs.toString("hex") } : {}),
  };
}

/** The default of `headChosen` for a record that omits it: a repository starts with `main` unless another branch was specified. */
function impliesChosen(head: ByteString): boolean {
  return head !== defaultHead;
}

function symbolicRefMessage([name, target]: [ByteString, ByteString]): { readonly name: Buffer; readonly target: Buffer } {
  return { name: Buffer.from(name, "latin1"), target: Buffer.from(target, "latin1") };
}

function symbolicRefs(messages: readonly _gitaly_gossip_v1_Generation_SymbolicRef__Output[]): SymbolicRefs {
  if (messages.length === 0) return noSymbolicRefs;
  ensure(messages.length <= maxSymbolicRefs, "record has too many symbolic refs");
  const refs = new Map(messages.map(({ name, target }) => [name.toString("latin1"), target.toString("latin1")]));
  const names = [...refs.keys()];
  const isSorted = names.length === messages.length && names.every((name, at) => at === 0 || (names[at - 1] as ByteString) < name);
  ensure(isSorted && [...refs].every(([name, target]) => mayPointAt(name, target) && !refs.has(target)), "symbolic refs are malformed");
  return refs;
}

function protectedBranches(encoded: readonly Buffer[]): ProtectedBranches {
  const patterns = encoded.map((pattern) => pattern.toString("latin1"));
  ensure(patterns.length <= maxProtectedBranches && patterns.every(isBranchPattern), "protected branches are malformed");
  return patterns;
}

function pack(message: Pack__Output): Pack {
  return {
    pack: artifact(message.pack, "pack"),
    index: artifact(message.index, "idx"),
    ...(message.reverseIndex ? { reverseIndex: artifact(message.reverseIndex, "rev") } : {}),
    ...(message.bitmap ? { bitmap: artifact(message.bitmap, "bitmap") } : {}),
    objectCount: integer(message.objectCount, "objectCount"),
  };
}

function artifact(message: Artifact__Output | null, ext: ArtifactExt): Artifact {
  ensure(message !== null, "an artifact is not named");
  ensure(parseArtifactName(message.name)?.ext === ext, "an artifact's name is malformed");
  return { name: message.name, sizeBytes: integer(message.sizeBytes, "sizeBytes") };
}

function trash(message: Readonly<Record<string, string>>): Record<string, number> {
  const entries = Object.entries(message);
  ensure(entries.length <= generationLimits.trash, "record has too much trash");
  return Object.fromEntries(
    entries.map(([name, n]) => {
      ensure(parseArtifactName(name) !== undefined, "a trashed artifact's name is malformed");
      return [name, integer(n, "trash")];
    }),
  );
}

function checkPath(path: string): void {
  try {
    checkRelativePath(path);
  } catch {
    throw corrupt("path is not legal");
  }
}

function integer(text: string, field: string): number {
  const value = Number(text);
  ensure(Number.isSafeInteger(value) && value >= 0, "a number is out of range", { field });
  return value;
}

function ensure(condition: boolean, problem: string, fields?: Record<string, unknown>): asserts condition {
  if (!condition) throw corrupt(problem, fields);
}

function corrupt(problem: string, fields: Record<string, unknown> = {}): CodedError {
  return damageError("a generation record is damaged", { problem, ...fields });
}
