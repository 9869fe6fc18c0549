import { poolsPrefix } from "../records/keys.ts";

/** An incarnation of a repository: the span from its creation to its removal. */
export interface PoolIncarnation {
  readonly poolId: string;
  readonly repoId: string;
}

/** A parsed LFS key. An upload is content that no node has verified yet. */
export interface LfsKeyParts {
  readonly repoId: string;
  readonly kind: "file" | "lock" | "upload";
}

/** The prefix of all LFS keys of a pool. */
export function lfsPrefix(poolId: string): string {
  return `${poolsPrefix}${poolId}/l/`;
}

/** The prefix of one incarnation's LFS keys. */
export function incarnationPrefix({ poolId, repoId }: PoolIncarnation): string {
  return `${lfsPrefix(poolId)}${repoId}/`;
}

/** The prefix of the documents that are stored beside one incarnation's LFS objects. */
export function attachmentsPrefix(incarnation: PoolIncarnation): string {
  return `${incarnationPrefix(incarnation)}attachments/`;
}

/** The prefix of the contents and receipts of one incarnation's LFS objects. */
export function contentsPrefix(incarnation: PoolIncarnation): string {
  return `${incarnationPrefix(incarnation)}files/`;
}

/**
 * The key of an LFS object's content. `sha256` is its digest in hex. Fanning out by its first two digits keeps listings short if the store
 * is a file system.
 */
export function lfsObjectKey(incarnation: PoolIncarnation, sha256: string): string {
  return `${contentsPrefix(incarnation)}${sha256.slice(0, 2)}/${sha256}`;
}

/** The key of the receipt which says how many forks the repository had when the LFS object was accepted. */
export function acceptedKey(incarnation: PoolIncarnation, sha256: string, forks: number): string {
  return `${lfsObjectKey(incarnation, sha256)}.${forks.toString(16).padStart(14, "0")}`;
}

/** Reads the number of forks from the key of a receipt; undefined for another key. */
export function forksOfAcceptedKey(key: string): number | undefined {
  const digits = /\/[0-9a-f]{64}\.([0-9a-f]{14})$/.exec(key)?.[1];
  return digits === undefined ? undefined : Number.parseInt(digits, 16);
}

/** The key of the LFS object to which a receipt belongs; any other key is returned as it is. */
export function contentKeyOf(key: string): string {
  return forksOfAcceptedKey(key) === undefined ? key : key.slice(0, key.lastIndexOf("."));
}

/** The prefix of the records that number the forks of a repository. */
export function forksPrefix(incarnation: PoolIncarnation): string {
  return `${incarnationPrefix(incarnation)}forks/`;
}

/** The key of the record which says whose LFS objects a fork may read. */
export function inheritanceKey(incarnation: PoolIncarnation): string {
  return `${incarnationPrefix(incarnation)}from`;
}

/**
 * The key of an empty object that exists while an incarnation gets LFS objects before its first record. It sorts last, so that a collector
 * deletes it last.
 */
export function withoutRecordKey(incarnation: PoolIncarnation): string {
  return `${incarnationPrefix(incarnation)}without-record`;
}

/** The prefix of the records with the locks of a repository. */
export function lfsLocksPrefix(incarnation: PoolIncarnation): string {
  return `${incarnationPrefix(incarnation)}locks/`;
}

/** The prefix of the keys to which clients upload an LFS object. The id of the upload follows. */
export function lfsUploadsPrefix(incarnation: PoolIncarnation, sha256: string): string {
  return `${incarnationPrefix(incarnation)}uploads/${sha256}.`;
}

/** Undefined if the key is not an LFS key. */
export function parseLfsKey(key: string): LfsKeyParts | undefined {
  const [, repoId, directory] = /^pools\/[0-9a-f]{32}\/l\/([0-9a-f]{32})\/(?:(locks|uploads)\/)?/.exec(key) ?? [];
  if (repoId === undefined) return undefined;
  return { repoId, kind: directory === "locks" ? "lock" : directory === "uploads" ? "upload" : "file" };
}

/**
 * The key of a document that belongs to one incarnation of a repository, such as its custom hooks. It is stored beside the incarnation's
 * LFS objects, so the collectors of all versions retain and delete it with them.
 */
export function attachmentKey(incarnation: PoolIncarnation, kind: string): string {
  return attachmentsPrefix(incarnation) + kind;
}
