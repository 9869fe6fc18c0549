import { checkBackupId } from "./manifest.ts";
import { keyOf, newest, type Sink } from "./sink.ts";

const dirName = "backup_ids";

/** Marks a backup run as complete, by an empty file. */
export async function markBackup(sink: Sink, prefix: string, id: string, signal: AbortSignal): Promise<void> {
  await sink.write(keyOf(prefix, dirName, checkBackupId(id)), new Uint8Array(), signal);
}

/** The id of the run that was marked last. Undefined if there is none. */
export async function latestBackupId(sink: Sink, prefix: string, signal: AbortSignal): Promise<string | undefined> {
  return newest(await sink.list(keyOf(prefix, dirName), signal));
}
