import { createHash } from "node:crypto";
import { CodedError } from "../../base/index.ts";

const maxEncodedLength = 150;
const idPattern = "[0-9a-f]{32}";
const artifactPattern = new RegExp(
  `^(${idPattern})\\.(0|[1-9][0-9]{0,15})\\.(${idPattern})\\.([0-9a-f]{64})\\.(pack|idx|rev|bitmap|refs|graph)$`,
);
const markerPattern = new RegExp(`^(${idPattern})\\.([1-9][0-9]{0,15})\\.([ph]\\..+)$`);
const slotPattern = /^[0-9a-f]{14}$/;

/** The extension of an artifact's name, which gives its type. */
export type ArtifactExt = "pack" | "idx" | "rev" | "bitmap" | "refs" | "graph";

/** The parsed name of an artifact. */
export interface ArtifactNameParts {
  readonly repoId: string;
  readonly gcEpoch: number;
  readonly txid: string;
  readonly sha256: string;
  readonly ext: ArtifactExt;
}

/** Number of random bytes in a repository, pool or transaction id. */
export const idByteCount = 16;

/** The key of the secret with which nodes sign URLs. */
export const urlSecretKey = "url-secret";

/** The key that exists once every repository that an earlier version created has been checked for its markers. */
export const markersCheckedKey = "markers-checked";

/** The prefix of the records that hold the state of a store which `gitaly store copy` made. */
export const copyStatePrefix = "copy/";

/** The prefix of the hooks' outbox: pushes of which hooks have yet to be notified. */
export const outboxPrefix = "notices/";

/** The prefix of the flags of read leases. */
export const leasesPrefix = "leases/";

/** The key of an empty, permanent flag: a lease was `revoked`, or it has `ended`, so that its holder no longer serves reads under it. */
export function leaseFlagKey(leaseId: string, flag: "revoked" | "ended"): string {
  return `${leasesPrefix}${leaseId}/${flag}`;
}

/** The prefix of the change marks. Each is an empty object, named `<poolId>.<16 random hex digits>`, and `.K` if it names a repository. */
export const changeMarksPrefix = "changed/";

/** The prefix of the checkpoints. Each is an empty object, named `<shard>.<time of its last full pass in milliseconds>`. */
export const checkpointsPrefix = "full-pass/";

/** The prefix of the revoked tokens. Each is an empty object, named `<expiry in seconds>.<SHA-256 of the token>`. */
export const revokedTokensPrefix = "revoked-tokens/";

/** The prefix of all repositories' records. */
export const repositoriesPrefix = "repos/";

/** True for a repository, pool or transaction id: 32 lower-case hex digits. */
export function isId(text: string): boolean {
  return text.length === 32 && /^[0-9a-f]+$/.test(text);
}

/**
 * Encodes a path as one segment of a key: `p.` and the path, with each byte outside `a-z 0-9 - _` as `%` and two lower-case hex digits.
 * If that is longer than 150 characters: `h.` and the SHA-256 of the path's bytes in hex.
 */
export function encodeRepositoryPath(path: string): string {
  let encoded = "p.";
  for (const byte of Buffer.from(path, "utf8")) {
    const char = String.fromCharCode(byte);
    encoded += /[a-z0-9_-]/.test(char) ? char : `%${byte.toString(16).padStart(2, "0")}`;
  }
  return encoded.length <= maxEncodedLength ? encoded : `h.${createHash("sha256").update(path, "utf8").digest("hex")}`;
}

/** Decodes a path; undefined if only its digest is known, or if the text is not a result of `encodeRepositoryPath`. */
export function decodeRepositoryPath(encoded: string): string | undefined {
  if (!encoded.startsWith("p.")) return undefined;
  const bytes = encoded.slice(2).replace(/%([0-9a-f]{2})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
  const path = Buffer.from(bytes, "latin1").toString("utf8");
  return encodeRepositoryPath(path) === encoded ? path : undefined;
}

/** The prefix of a repository's generations, which sort newest first. Takes the encoded path. */
export function generationsPrefix(encodedPath: string): string {
  return `${repositoriesPrefix}${encodedPath}/g/`;
}

/** The key of generation `n`. It ends in 2^53 - 1 - n as 14 hex digits, so that the newest generation sorts first. */
export function slotKey(encodedPath: string, n: number): string {
  if (!Number.isSafeInteger(n) || n < 1) throw new CodedError("internal", "not a generation number", { n });
  return generationsPrefix(encodedPath) + (Number.MAX_SAFE_INTEGER - n).toString(16).padStart(14, "0");
}

/** The generation number of a key; undefined if the key is not a slot of this repository. */
export function slotOfKey(encodedPath: string, key: string): number | undefined {
  const prefix = generationsPrefix(encodedPath);
  const digits = key.slice(prefix.length);
  if (!key.startsWith(prefix) || !slotPattern.test(digits)) return undefined;
  const n = Number.MAX_SAFE_INTEGER - Number.parseInt(digits, 16);
  return n >= 1 ? n : undefined;
}

/** `<repoId>.<gcEpoch>.<txid>.<sha256>.<ext>` */
export function artifactName(parts: ArtifactNameParts): string {
  return `${parts.repoId}.${parts.gcEpoch}.${parts.txid}.${parts.sha256}.${parts.ext}`;
}

/** Parses an artifact's name; undefined if it is malformed. */
export function parseArtifactName(name: string): ArtifactNameParts | undefined {
  const match = artifactPattern.exec(name);
  if (!match) return undefined;
  const [, repoId = "", gcEpoch = "", txid = "", sha256 = "", ext] = match;
  return { repoId, gcEpoch: Number(gcEpoch), txid, sha256, ext: ext as ArtifactExt };
}

/** The prefix of all pools. */
export const poolsPrefix = "pools/";

/** The prefix of a pool's artifacts. */
export function artifactsPrefix(poolId: string): string {
  return `${poolsPrefix}${poolId}/p/`;
}

/** The key of an artifact in its pool. */
export function artifactKey(poolId: string, name: string): string {
  return artifactsPrefix(poolId) + name;
}

/** The prefix of a pool's markers. */
export function markersPrefix(poolId: string): string {
  return `${poolsPrefix}${poolId}/m/`;
}

/**
 * The prefix of the second markers that the forks in a pool have. Earlier versions accept only one marker per incarnation in
 * `markersPrefix`.
 */
export function forkMarkersPrefix(poolId: string): string {
  return `${poolsPrefix}${poolId}/f/`;
}

/** The prefix of the tombstones of a pool. It is outside `poolsPrefix`, so that a sweep does not visit pools that hold nothing else. */
export function tombstonesPrefix(poolId: string): string {
  return `ended/${poolId}/`;
}

/**
 * The prefix of the purge times of a pool. A repository id follows, and the object's timestamp says when that incarnation was last purged.
 */
export function purgeTimesPrefix(poolId: string): string {
  return `purged/${poolId}/`;
}

/** The last segment of the key of a marker, a fork marker or a tombstone. */
export function markerName({ repoId, n, encodedPath }: MarkerParts): string {
  return `${repoId}.${n}.${encodedPath}`;
}

/** The parsed key of a marker. */
export interface MarkerParts {
  readonly repoId: string;
  readonly n: number;
  readonly encodedPath: string;
}

/** Parses the last segment of a marker's key; undefined if it is malformed. */
export function parseMarkerName(name: string): MarkerParts | undefined {
  const [, repoId = "", n = "", encodedPath = ""] = markerPattern.exec(name) ?? [];
  return encodedPath === "" ? undefined : { repoId, n: Number(n), encodedPath };
}
