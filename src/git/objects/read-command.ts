import type { ByteString } from "../../base/index.ts";
import type { VersionView } from "../directories/version-view.ts";
import type { GitCommand } from "../processes/command-table.ts";
import type { ObjectDraft } from "./object-draft.ts";

/** A git command that reads a repository. */
export interface ReadCommand {
  readonly command: GitCommand;
  readonly flags: readonly ByteString[];
  /** Object ids, each with its suffixes, and prefixed with `^` to exclude its history. */
  readonly revisions?: readonly string[];
  /** Pathspecs, or one path, as the command takes them after `--`. */
  readonly paths?: readonly ByteString[];
  /** Its standard input. Default: nothing. */
  readonly input?: string | Uint8Array | AsyncIterable<Uint8Array>;
  /** Whether the command looks up refs. Default: only objects. */
  readonly withRefs?: boolean;
  /** The content of trees that only this command sees, beside the repository's objects. `treeOid` names them. */
  readonly trees?: readonly Uint8Array[];
  /** Objects that the command sees besides the repository's, and where it writes new ones. Default: it writes none. */
  readonly draft?: Pick<ObjectDraft, "objectDir">;
  /** The path of an attributes file that applies instead of the default branch's `.gitattributes`. */
  readonly attributesFile?: string | undefined;
  /** Exit codes that mean success. Default: 0. */
  readonly goodExits?: readonly number[];
}

/** Runs a command and yields its output. */
export type CommandOutput = (view: VersionView, command: ReadCommand, signal: AbortSignal) => AsyncIterable<Uint8Array>;
