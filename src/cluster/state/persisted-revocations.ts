import { join } from "node:path";
import * as z from "zod";
import { readFileIfExists, writeFileAtomic } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { parseRevocationKey, type Revocation } from "../../storage/index.ts";

const schema = z.object({ clusterId: z.string(), keys: z.array(z.string()) });

/** The revoked tokens that a node knew before it stopped. */
export interface PersistedRevocations {
  /** Empty if the file is missing or damaged, or belongs to another cluster. */
  read(): readonly Revocation[];
  /** False if that failed. */
  write(revocations: readonly Revocation[]): boolean;
}

/** `<data dir>/revoked-tokens.json` */
export function persistedRevocations(dataDir: string, clusterId: string, logger: Logger): PersistedRevocations {
  const file = join(dataDir, "revoked-tokens.json");
  let hasFailed = false;
  return {
    read: () => {
      try {
        const persisted = schema.parse(JSON.parse(readFileIfExists(file) ?? "null"));
        return persisted.clusterId === clusterId ? persisted.keys.flatMap((key) => parseRevocationKey(key) ?? []) : [];
      } catch {
        return [];
      }
    },
    write: (revocations) => {
      try {
        writeFileAtomic(file, `${JSON.stringify({ clusterId, keys: revocations.map(({ key }) => key) })}\n`);
        hasFailed = false;
      } catch (error) {
        if (!hasFailed) logger.warn("cannot write the list of revoked tokens for a later start", { error });
        hasFailed = true;
      }
      return !hasFailed;
    },
  };
}
