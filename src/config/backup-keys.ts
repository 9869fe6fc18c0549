import { key } from "./key-spec.ts";
import { text } from "./values.ts";

/** The keys of server-side backups. */
export const backupKeys = {
  // Any string is accepted, as it was when the key was ignored. An unusable URL fails only the backups.
  "backup.go_cloud_url": key(
    "url",
    text(),
    "Where GitLab's server-side backups are kept: `file:///DIRECTORY` or `s3://BUCKET?region=…&endpoint=…&prefix=…`.",
    undefined,
    { unset: "no server-side backups" },
  ),
} as const;
