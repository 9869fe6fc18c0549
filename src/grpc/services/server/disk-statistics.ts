import type { BigIntStatsFs } from "node:fs";
import { mkdir, statfs } from "node:fs/promises";
import { CodedError } from "../../../base/index.ts";
import type { ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** DiskStatistics: free and used bytes of the local disk behind each storage. */
export function diskStatistics(deps: Pick<ServicesDeps, "repositories" | "standalone">) {
  return async (): Promise<ResponseOf<"DiskStatistics">> => ({
    storageStatuses: await Promise.all(
      deps.repositories().storages.map(async ({ name, directory }) => {
        const disk = await diskOf(directory, deps.standalone).catch((cause: unknown) => {
          throw new CodedError("internal", "the disk of the storage cannot be read", { storageName: name }, { cause });
        });
        return {
          storageName: name,
          available: String(disk.bavail * disk.bsize),
          used: String((disk.blocks - disk.bfree) * disk.bsize),
        };
      }),
    ),
  });
}

/**
 * Reads the disk of a directory. Creates a missing cache directory first, because other programs may remove the cache at
 * any time. Never creates the directory of a storage, whose disk may not be mounted.
 */
async function diskOf(directory: string, standalone: boolean): Promise<BigIntStatsFs> {
  if (!standalone) await mkdir(directory, { recursive: true });
  return await statfs(directory, { bigint: true });
}
