import type { RepositoryInfo__Output } from "../../proto/gen/gitaly_gossip/v1/RepositoryInfo.ts";
import type { TextDecoders } from "./text-decoders.ts";

/** A repository as `--json` shows it. */
export interface FormattedRepository {
  readonly relative_path: string;
  readonly id: string;
  readonly object_format: string;
  readonly default_branch: string;
  readonly generation: number;
  readonly replicas: number;
  /** Null if any zone will do. */
  readonly zone: string | null;
  /** Whether the repository is served only in that zone, as long as a node there is available. */
  readonly zone_pinned: boolean;
  readonly size_bytes: number;
  readonly refs: number;
  readonly packs: number;
  /** Null if the repository does not expire. */
  readonly expires_at: string | null;
}

/** Converts a node's response to the output format. */
export function formatRepository(info: RepositoryInfo__Output, decode: TextDecoders): FormattedRepository {
  return {
    relative_path: info.relativePath,
    id: info.id,
    object_format: info.objectFormat,
    default_branch: decode.name(info.defaultBranch).replace(/^refs\/heads\//, ""),
    generation: Number(info.generation),
    replicas: info.replicas,
    zone: info.zone || null,
    zone_pinned: info.zonePinned,
    size_bytes: Number(info.sizeBytes),
    refs: Number(info.refs),
    packs: Number(info.packs),
    expires_at: Number(info.expiresAtMs) === 0 ? null : new Date(Number(info.expiresAtMs)).toISOString(),
  };
}
