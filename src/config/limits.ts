import type { Config } from "./config.ts";
import type { ValueOf } from "./keys.ts";

/** The git settings. Of the two push size limits, the smaller one applies. */
export function gitConfig(value: ValueOf): Config["git"] {
  const { maxPackBytes, pushRestrictions, ...fsck } = value("git.config");
  return {
    binPath: value("git.bin_path"),
    maxPackBytes: Math.min(value("git.max_push_bytes"), maxPackBytes || Number.POSITIVE_INFINITY),
    maxNewObjectBytes: value("git.max_object_bytes"),
    fsck,
    pushRestrictions,
    maxChildren: value("git.max_processes"),
    maxWaitMs: value("git.max_process_wait"),
    maxProcessBytes: value("git.max_process_bytes"),
    cgroups: cgroupsConfig(value),
    signingKey: value("git.signing_key"),
    rotatedSigningKeys: value("git.rotated_signing_keys"),
    committerName: value("git.committer_name"),
    committerEmail: value("git.committer_email"),
  };
}

function cgroupsConfig(value: ValueOf): Config["git"]["cgroups"] {
  const limitsOf = (table: "cgroups" | "cgroups.repositories") => ({
    memoryBytes: value(`${table}.memory_bytes`),
    cpuShares: value(`${table}.cpu_shares`),
    cpuQuotaUs: value(`${table}.cpu_quota_us`),
  });
  return {
    mountpoint: value("cgroups.mountpoint"),
    hierarchyRoot: value("cgroups.hierarchy_root"),
    ...limitsOf("cgroups"),
    repositories: {
      count: value("cgroups.repositories.count"),
      maxCgroupsPerRepo: value("cgroups.repositories.max_cgroups_per_repo"),
      ...limitsOf("cgroups.repositories"),
    },
  };
}

/** The concurrency and rate limits. Tables that set no limit are omitted. */
export function limitsConfig(value: ValueOf): Config["limits"] {
  return {
    concurrency: value("concurrency").filter(({ limit }) => limit > 0),
    rates: value("rate_limiting").filter(({ intervalMs, burst }) => intervalMs > 0 && burst > 0),
    packObjects: {
      limit: value("pack_objects_limiting.max_concurrency"),
      maxQueueLength: value("pack_objects_limiting.max_queue_length"),
      maxQueueWaitMs: value("pack_objects_limiting.max_queue_wait"),
    },
  };
}
