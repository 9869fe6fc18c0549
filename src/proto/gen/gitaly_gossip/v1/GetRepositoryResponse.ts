// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { RepositoryInfo as _gitaly_gossip_v1_RepositoryInfo, RepositoryInfo__Output as _gitaly_gossip_v1_RepositoryInfo__Output } from '../../gitaly_gossip/v1/RepositoryInfo.ts';
import type { SymbolicRef as _gitaly_gossip_v1_SymbolicRef, SymbolicRef__Output as _gitaly_gossip_v1_SymbolicRef__Output } from '../../gitaly_gossip/v1/SymbolicRef.ts';

export interface GetRepositoryResponse {
  'repository'?: (_gitaly_gossip_v1_RepositoryInfo | null);
  'symbolicRefs'?: (_gitaly_gossip_v1_SymbolicRef)[];
  'protectedBranches'?: (Buffer | Uint8Array | string)[];
}

export interface GetRepositoryResponse__Output {
  'repository': (_gitaly_gossip_v1_RepositoryInfo__Output | null);
  'symbolicRefs': (_gitaly_gossip_v1_SymbolicRef__Output)[];
  'protectedBranches': (Buffer)[];
}
