// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Endpoints as _gitaly_gossip_v1_Endpoints, Endpoints__Output as _gitaly_gossip_v1_Endpoints__Output } from '../../gitaly_gossip/v1/Endpoints.ts';
import type { Long } from '@grpc/proto-loader';

export interface BootstrapResponse {
  'clusterId'?: (string);
  'node'?: (string);
  'objectStorageUrl'?: (string);
  'objectStorageEmbedded'?: (boolean);
  'databaseDirectory'?: (string);
  'databaseUrls'?: (string)[];
  'gossipAddresses'?: (string)[];
  'replicas'?: (number);
  'hashSeed'?: (number | string | Long);
  'replicasUndecided'?: (boolean);
  'hashSeedUndecided'?: (boolean);
  'endpoints'?: (_gitaly_gossip_v1_Endpoints | null);
  'storageName'?: (string);
  'lacksStoreProbe'?: (boolean);
  'originId'?: (string);
  'sourceId'?: (string);
  'movedFrom'?: (string)[];
  'isFenced'?: (boolean);
  'databaseId'?: (string);
  'isProvisional'?: (boolean);
  'hasStoreProbe'?: (boolean);
}

export interface BootstrapResponse__Output {
  'clusterId': (string);
  'node': (string);
  'objectStorageUrl': (string);
  'objectStorageEmbedded': (boolean);
  'databaseDirectory': (string);
  'databaseUrls': (string)[];
  'gossipAddresses': (string)[];
  'replicas': (number);
  'hashSeed': (string);
  'replicasUndecided': (boolean);
  'hashSeedUndecided': (boolean);
  'endpoints': (_gitaly_gossip_v1_Endpoints__Output | null);
  'storageName': (string);
  'lacksStoreProbe': (boolean);
  'originId': (string);
  'sourceId': (string);
  'movedFrom': (string)[];
  'isFenced': (boolean);
  'databaseId': (string);
  'isProvisional': (boolean);
  'hasStoreProbe': (boolean);
}
