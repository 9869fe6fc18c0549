import { type ByteString, CodedError, toByteString } from "../../../base/index.ts";

const maxOptions = 64;
const maxOptionBytes = 1024;

/** Options that tune speed, or that allow something a node always allows. Ignoring them costs the caller nothing. */
const harmless: ReadonlySet<string> = new Set([
  "core.compression",
  "core.loosecompression",
  "gc.auto",
  "pack.compression",
  "pack.depth",
  "pack.threads",
  "pack.window",
  "pack.windowmemory",
  "protocol.version",
  "receive.unpacklimit",
  "transfer.bundleuri",
  "transfer.unpacklimit",
  "uploadpack.allowfilter",
  "uploadpack.allowreachablesha1inwant",
  "uploadpack.allowtipsha1inwant",
]);

/** The settings requested by `git_config_options`. */
export interface RequestedConfig {
  /** GitLab limits pushes by `receive.maxInputSize`. */
  readonly maxPackBytes?: number;
  /** The values of `hideRefs`. GitLab unhides all refs with `!refs`. */
  readonly hideRefs?: readonly ByteString[];
  /** Whether a client may fetch only objects reachable from advertised refs: `uploadpack.allowAnySHA1InWant` is false. */
  readonly onlyListed?: boolean;
}

const hidingKeys: ReadonlySet<string> = new Set(["transfer.hiderefs", "uploadpack.hiderefs", "receive.hiderefs"]);

/**
 * Checks a request's `git_config_options`. None of them reaches git, because the node sets git's configuration.
 * Harmless options are ignored. Any other is refused: it could run a program, or the caller would rely on a restriction
 * that has no effect.
 *
 * Errors: `invalid_argument`, with the key.
 */
export function checkGitConfigOptions(options: readonly string[]): RequestedConfig {
  let limit: Pick<RequestedConfig, "maxPackBytes"> = {};
  const hideRefs: ByteString[] = [];
  let onlyListed = false;
  if (options.length > maxOptions) throw new CodedError("invalid_argument", "too many git_config_options", { limit: maxOptions });
  for (const option of options) {
    const separator = option.indexOf("=");
    if (separator <= 0 || option.length > maxOptionBytes) {
      throw new CodedError("invalid_argument", "git_config_options must have the form key=value");
    }
    const key = option.slice(0, separator).toLowerCase();
    const value = option.slice(separator + 1);
    if (key === "receive.maxinputsize" && /^\d{1,15}$/.test(value)) {
      // As in git, 0 means any size.
      limit = value === "0" ? {} : { maxPackBytes: Number(value) };
      continue;
    }
    if (key === "uploadpack.allowanysha1inwant") onlyListed = /^(?:false|no|off|0|)$/i.test(value);
    else if (hidingKeys.has(key)) hideRefs.push(toByteString(value));
    else if (!harmless.has(key)) {
      throw new CodedError("invalid_argument", `git_config_options: ${printable(key)} is not supported here`, { key });
    }
  }
  return { ...limit, ...(hideRefs.length > 0 && { hideRefs }), ...(onlyListed && { onlyListed }) };
}

function printable(key: string): string {
  return key.replaceAll(/[^a-z0-9._-]/g, "?").slice(0, 100);
}
