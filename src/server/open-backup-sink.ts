import { openSink, type Sink } from "../backup/index.ts";
import { type Clock, CodedError, type Random } from "../base/index.ts";
import { createMetrics, type Logger } from "../observability/index.ts";
import { type CloseStack, disposeAsync } from "./close-stack.ts";

interface BackupSinkDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly closing: CloseStack;
}

/** Opens the sink of server-side backups, or returns why the URL is unusable: the node serves without one. */
export async function openBackupSink(
  url: string | undefined,
  tempDir: string,
  deps: BackupSinkDeps,
): Promise<Sink | CodedError | undefined> {
  if (url === undefined) return undefined;
  const { clock, random, logger, closing } = deps;
  try {
    // The node's store metrics and their alerts are about the repositories' store alone.
    return closing.use("backup sink", await openSink(url, tempDir, { clock, random, logger, metrics: createMetrics() }), disposeAsync);
  } catch (error) {
    if (!CodedError.is(error, "bad_config")) throw error;
    logger.warn("server-side backups are off, because backup.go_cloud_url is unusable", { error });
    return error;
  }
}
