export { latestBackupId, markBackup } from "./backup-ids.ts";
export { createBackup } from "./create-backup.ts";
export type { BackupLocation } from "./manifest.ts";
export { openSink } from "./open-sink.ts";
export { restoreBackup } from "./restore-backup.ts";
export type { Sink } from "./sink.ts";
