import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../../src/base/index.ts";
import { git } from "../git/stock-git.ts";

/** What a release reported about the data that it wrote. */
export interface Manifest {
  /** When its nodes had stopped. */
  readonly writtenAtMs: number;
  /** The directory that held the data directories. `cluster.json` has absolute paths. */
  readonly root: string;
  /** Gossip address by node name. Each node has a data directory of its name; the first one founded the cluster. */
  readonly gossip: Readonly<Record<string, string>>;
  /** The major version of the embedded PostgreSQL. */
  readonly postgres: string;
  /** The output of `gitaly repo list`. */
  readonly list: readonly object[];
  readonly repositories: readonly RecordedRepository[];
  /** Paths of removed repositories, with their last refs. */
  readonly removed: readonly { readonly path: string; readonly refs: string }[];
  readonly library: LibraryFormats;
  /** Missing for a release without these features. */
  readonly extras?: Extras;
  /** Missing for a release before 0.2.0. */
  readonly additions?: Additions;
}

export interface RecordedRepository {
  readonly path: string;
  /** The output of `gitaly repo info`. */
  readonly info: { readonly object_format: string; readonly generation: number };
  /** The result of `advertisedRefs`. */
  readonly refs: string;
  /** The names of its owners in the ring. */
  readonly owners: readonly string[];
  /** The output of `gitaly repo history`, if the release has that command. */
  readonly history?: object;
}

export interface Extras {
  /** Keys that the data depends on, as environment variables. */
  readonly env: Readonly<Record<string, string>>;
  readonly token: { readonly path: string; readonly token: string };
  readonly lfs: { readonly paths: readonly string[]; readonly file: string; readonly content: string; readonly locks: unknown };
  /** The body of a `post-receive` webhook that was never accepted. */
  readonly pendingHook: object;
}

/** What 0.2.0 was the first to store. */
export interface Additions {
  /** Protects `main` and `release/*`, and has the branch `release/1`. */
  readonly protectedPath: string;
  /** For the repository of `Extras.token`. */
  readonly revokedToken: string;
  /** The source has a pack of each layer. Only its `internal` layer has the commit. */
  readonly layers: { readonly source: string; readonly fork: string; readonly internalCommit: string };
  /** The generation had the blob. */
  readonly purge: { readonly path: string; readonly blob: string; readonly generation: number };
  /** A repository with a stored `update` hook, linked to an object pool. */
  readonly attachments: { readonly path: string; readonly pool: string };
  /** The refs of each repository in `backup`, a store copy that no node has served. The store has changed since. */
  readonly backup: Readonly<Record<string, string>>;
  /** Repositories of `bucket.json`, a served copy of the backup, whose newest records name the read lease of a node that is gone. */
  readonly leases: Readonly<Record<"drained" | "killed", LeasedRecord>>;
}

export interface LeasedRecord {
  readonly path: string;
  /** The output of `gitaly repo history`. */
  readonly history: object;
}

/** What the database library wrote. */
export interface LibraryFormats {
  readonly positionToken: string;
  /** The text of a discovery snapshot file. */
  readonly snapshot: string;
}

/** The inputs from which each release writes `LibraryFormats`. */
export const libraryInputs = {
  nowMs: 1_800_000_000_000,
  secret: "a secret for position tokens",
  positions: new Map([["main", { position: { systemId: "7001", timeline: 2, lsn: 0x1_0000_2a00n }, notedAtMs: 1_800_000_000_000 }]]),
  identity: "dns:db.example.com",
  servers: [{ host: "db-1.example.com", port: 5432 }],
} as const;

/** The user of the fixtures' HTTP requests, whose password is `any`. */
export const fixtureUser = "ann";

export function fixtureDir(commit: string): string {
  return join(packageRoot, "test", "e2e", "golden", "releases", commit);
}

export function readManifest(commit: string): Manifest {
  return JSON.parse(readFileSync(join(fixtureDir(commit), "manifest.json"), "utf8")) as Manifest;
}

/** The URL of a repository on the node whose HTTP address is `http`. */
export function repositoryUrl(http: string, path: string, password = "any"): string {
  return `http://${fixtureUser}:${password}@${http}/${path.split("/").map(encodeURIComponent).join("/")}`;
}

/** The part of a request that names a repository. */
export const named = (relativePath: string) => ({ repository: { storageName: "default", relativePath } });

/** All refs with their values, and the targets of symbolic refs. */
export function advertisedRefs(url: string): Promise<string> {
  return git("ls-remote", "--symref", url);
}
