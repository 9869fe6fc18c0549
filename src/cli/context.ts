import type { Clock, Random, StoreReader } from "../base/index.ts";
import type { Connect } from "./client.ts";
import type { RunHook } from "./db/run-hook.ts";

/** The process around the commands: streams, environment, files, signals. */
export interface CliIo {
  /** Writes human-readable text, or JSON. */
  readonly stdout: (text: string) => void;
  /** Writes errors. */
  readonly stderr: (text: string) => void;
  /** Standard input, as bytes. */
  readonly stdin: AsyncIterable<Uint8Array>;
  /** Writes raw bytes, with backpressure. Rejects if the reader has closed the stream. */
  readonly writeBytes: (to: "stdout" | "stderr", bytes: Uint8Array) => Promise<void>;
  /** Whether the user can be prompted. */
  readonly isTerminal: boolean;
  /** Prompts on the terminal and reads one line. */
  readonly ask: (question: string) => Promise<string>;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly cwd: string;
  /** Reads a file as text. */
  readonly readFile: (path: string) => string;
  /** Creates a file that only its owner can read. Throws the platform's error, `EEXIST` if the path exists. */
  readonly createPrivateFile: (path: string, text: string) => void;
  /** Calls `listener` at each SIGTERM and SIGINT until disposed. */
  readonly onStopSignal: (listener: () => void) => Disposable;
}

/** The flags of a command, by name without dashes. */
export type Flags = Readonly<Record<string, string | boolean | readonly string[] | undefined>>;

/** The sources of the configuration. */
export interface CliConfigInput {
  readonly flags: Flags;
  readonly env: CliIo["env"];
  readonly readFile: CliIo["readFile"];
  readonly cwd: string;
}

/** The part of the configuration that the commands use. */
export interface CliConfig {
  readonly advertiseHost: string | undefined;
  readonly auth: { readonly token: string | undefined };
  /** Settings that have no effect. */
  readonly ignored: readonly string[];
}

/** How to call the node that a configuration file describes, on its own host. */
export interface CliClientConfig {
  readonly addr: string;
  readonly token: string | undefined;
  readonly caPath: string | undefined;
  readonly certificatePath: string | undefined;
  readonly keyPath: string | undefined;
}

/** One key of the merged configuration. */
interface CliSetting {
  readonly key: string;
  readonly value: unknown;
  readonly from: string;
}

/** A running node, as `serve` sees it. */
export interface CliServer {
  readonly info: {
    readonly node: string;
    readonly version: string;
    readonly dataDir: string;
    /** HOST:PORT, `grpcs://HOST:PORT` or `unix:PATH`. */
    readonly grpc: string;
    readonly http: string;
    /** HOST:PORT of the listeners over TLS. */
    readonly grpcs?: string;
    readonly https?: string;
    /** HOST:PORT; "" on a standalone node. */
    readonly gossip: string;
    /** The storage directories of a standalone node; else empty. */
    readonly storages: readonly { readonly name: string; readonly path: string }[];
    /** What is wrong with the node's membership, each with its remedy. */
    readonly membershipProblems?: readonly string[];
    /** The nodes in additional processes. */
    readonly processes: readonly Pick<CliServer["info"], "grpc" | "grpcs" | "http" | "https" | "gossip">[];
  };
  /** Resolves once the node can serve. */
  whenReady(signal: AbortSignal): Promise<void>;
  /** Says in a few words why the node is not ready yet. */
  waitingFor(): string;
  /** Finishes in-flight calls, leaves the cluster and closes everything. */
  drain(): Promise<void>;
  /** Closes everything immediately. */
  destroy(): Promise<void>;
  /** Resolves when the node has closed. Rejects with the error that ended the node, if one did. */
  readonly closed: Promise<void>;
}

/** The result of one check. */
export interface CliCheck {
  readonly name: string;
  readonly ok: boolean;
  readonly message: string;
  readonly note?: boolean | undefined;
}

/** A database server that is the primary. */
export interface CliPrimary {
  /** HOST:PORT. */
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

/** The servers of a database, as this process sees them. */
interface CliDatabaseWatch extends AsyncDisposable {
  /** Undefined while the primary is not known for certain. */
  primary(): CliPrimary | undefined;
}

/** The progress and the changes of a catalog rebuild. */
export interface CliRebuildCounts {
  /** Names in the store, including those of removed repositories. */
  readonly stored: number;
  /** Rows of the catalog that were compared. */
  readonly rows: number;
  /** Names that were looked up in the catalog. */
  readonly lookedUp: number;
  readonly added: number;
  /** Removals that the catalog did not know. */
  readonly noted: number;
  readonly corrected: number;
  readonly removed: number;
  /** Rows that another process changed during the rebuild. */
  readonly overtaken: number;
  /** Repositories that cannot be read. */
  readonly damaged: number;
}

/** Options of a catalog rebuild. */
interface CliRebuildOptions {
  readonly dryRun: boolean;
  readonly takeOver: boolean;
  readonly onProgress: (counts: CliRebuildCounts) => void;
  readonly onDamaged: (repository: string) => void;
}

/** The progress and the changes of a store copy. */
export interface CliCopyCounts {
  /** Repository names and pools in the source. */
  readonly folders: number;
  readonly foldersDone: number;
  readonly copied: number;
  readonly copiedBytes: number;
  readonly deleted: number;
  /** Objects of the source that are damaged or lost. */
  readonly damaged: number;
}

/** Options of a store copy. */
interface CliCopyOptions {
  readonly from: string;
  readonly to: string;
  readonly onProgress: (counts: CliCopyCounts) => void;
  readonly onDamaged: (key: string, problem: string) => void;
  readonly move?: boolean | undefined;
  readonly onMoved?: ((target: string) => void) | undefined;
}

/** The functions that the commands call. `cmd` provides them. `C` is the type of the configuration. */
export interface CliDeps<C extends CliConfig = CliConfig> {
  readonly clock: Clock;
  /** Default: the system's. */
  readonly random?: Random;
  readonly loadConfig: (input: CliConfigInput) => C;
  readonly showConfig: (input: CliConfigInput) => { readonly toml: string; readonly settings: readonly CliSetting[] };
  readonly loadClientConfig: (input: Omit<CliConfigInput, "flags">) => CliClientConfig;
  /** The text of a configuration file for a new cluster. */
  readonly initialConfig: (input: CliConfigInput, random: Random) => string;
  /** Whether a URL contains a secret, and so does not belong on a command line. */
  readonly hasPassword: (url: string) => boolean;
  readonly createServer: (config: C) => Promise<CliServer>;
  readonly runChecks: (config: C) => AsyncIterable<CliCheck>;
  readonly watchDatabase: (config: C) => Promise<CliDatabaseWatch>;
  readonly rebuildCatalog: (config: C, options: CliRebuildOptions, signal: AbortSignal) => Promise<CliRebuildCounts>;
  readonly copyStore: (options: CliCopyOptions, signal: AbortSignal) => Promise<CliCopyCounts>;
  readonly openStoreReader: (url: string, signal: AbortSignal) => Promise<StoreReader & AsyncDisposable>;
  readonly activateStore: (url: string, signal: AbortSignal) => Promise<"move_undone" | "copy_served" | "unchanged">;
  /** Runs a shell command; default: as a child process. */
  readonly runHook?: RunHook;
  /** Opens a client; default: over the network. */
  readonly connect?: Connect;
}

/** The arguments of a handler besides its own options. */
export interface CliContext {
  readonly io: CliIo;
  readonly deps: Required<CliDeps>;
  /** What the file in `GITALY_CONFIG_FILE` says, for a command that calls a node. Flags and variables take precedence. */
  readonly clientConfig?: CliClientConfig | undefined;
  /** Aborts when the user interrupts. */
  readonly signal: AbortSignal;
}

/** A parsed command line, ready to run; resolves with the exit code. */
export type Action = (context: CliContext) => Promise<number>;

/** Receives the action of the selected command. */
export type Submit = (action: Action) => void;
