import { gitSettings } from "./git-settings.ts";
import { hourMs, key } from "./key-spec.ts";
import { duration, integer, list, size, text } from "./values.ts";

/** The keys of `[git]`. */
export const gitKeys = {
  "git.bin_path": key("string", text(), "The git binary, 2.39 or newer.", "git"),
  "git.max_push_bytes": key("size", size, "Maximum size of a pushed pack, as transferred.", "32GiB"),
  "git.max_object_bytes": key("size", size, "Maximum uncompressed size of a pushed object.", undefined, {
    unset: "no limit",
  }),
  "git.max_processes": key("integer", integer(4, 65_536), "Maximum number of concurrent git processes for requests.", 64),
  "git.max_process_wait": key("duration", duration(1, 24 * hourMs), "How long a request may wait for a git process.", "1m"),
  "git.max_process_bytes": key(
    "size",
    size.refine((bytes) => bytes >= 2 ** 28, "must be at least 256MiB"),
    "Memory limit of one git process, without mapped packs. Commands that read a part of a repository get a quarter of it.",
    undefined,
    { unset: "half of the memory, at least 1 GiB" },
  ),
  "git.config": key(
    "tables",
    gitSettings,
    "Git configuration, each a table with `key` and `value`. The node honours `receive.maxInputSize`, `receive.fsck.…` for objects that are pushed, and `fsck.…` for `gitaly repo fsck`. Only in the file.",
    [],
  ),
  "git.signing_key": key(
    "string",
    text(),
    "File with the OpenSSH or OpenPGP private key, without a passphrase, that signs the commits of calls with `sign`.",
    undefined,
    { unset: "no commit is signed" },
  ),
  "git.rotated_signing_keys": key(
    "list",
    list(text()),
    "Files with rotated signing keys, whose signatures are still recognized as the server's.",
    [],
  ),
  "git.committer_name": key(
    "string",
    text(),
    "The committer's name in calls with `sign`. It is used only together with `git.committer_email`.",
    undefined,
    { unset: "the user of the call" },
  ),
  "git.committer_email": key(
    "string",
    text(),
    "The committer's email address in calls with `sign`. It is used only together with `git.committer_name`.",
    undefined,
    { unset: "the user of the call" },
  ),
} as const;
