// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { DrainResponse as _gitaly_gossip_v1_DrainResponse, DrainResponse__Output as _gitaly_gossip_v1_DrainResponse__Output } from '../../gitaly_gossip/v1/DrainResponse.ts';
import type { Long } from '@grpc/proto-loader';

export interface _gitaly_gossip_v1_StatusResponse_Check {
  'name'?: (string);
  'ok'?: (boolean);
  'message'?: (string);
  'note'?: (boolean);
  '_note'?: "note";
}

export interface _gitaly_gossip_v1_StatusResponse_Check__Output {
  'name': (string);
  'ok': (boolean);
  'message': (string);
  'note'?: (boolean);
  '_note'?: "note";
}

export interface _gitaly_gossip_v1_StatusResponse_Disk {
  'name'?: (string);
  'roomBytes'?: (number | string | Long);
  'sizeBytes'?: (number | string | Long);
}

export interface _gitaly_gossip_v1_StatusResponse_Disk__Output {
  'name': (string);
  'roomBytes': (string);
  'sizeBytes': (string);
}

export interface _gitaly_gossip_v1_StatusResponse_Storage {
  'name'?: (string);
  'httpUrl'?: (string);
}

export interface _gitaly_gossip_v1_StatusResponse_Storage__Output {
  'name': (string);
  'httpUrl': (string);
}

export interface StatusResponse {
  'node'?: (string);
  'clusterId'?: (string);
  'state'?: (string);
  'version'?: (string);
  'gitVersion'?: (string);
  'uptimeSeconds'?: (number | string | Long);
  'ringFingerprint'?: (string);
  'memberCount'?: (number);
  'siteCount'?: (number);
  'checks'?: (_gitaly_gossip_v1_StatusResponse_Check)[];
  'objectStorage'?: (string);
  'database'?: (string);
  'cacheBytes'?: (number | string | Long);
  'storages'?: (_gitaly_gossip_v1_StatusResponse_Storage)[];
  'standalone'?: (boolean);
  'disks'?: (_gitaly_gossip_v1_StatusResponse_Disk)[];
  'drain'?: (_gitaly_gossip_v1_DrainResponse | null);
}

export interface StatusResponse__Output {
  'node': (string);
  'clusterId': (string);
  'state': (string);
  'version': (string);
  'gitVersion': (string);
  'uptimeSeconds': (string);
  'ringFingerprint': (string);
  'memberCount': (number);
  'siteCount': (number);
  'checks': (_gitaly_gossip_v1_StatusResponse_Check__Output)[];
  'objectStorage': (string);
  'database': (string);
  'cacheBytes': (string);
  'storages': (_gitaly_gossip_v1_StatusResponse_Storage__Output)[];
  'standalone': (boolean);
  'disks': (_gitaly_gossip_v1_StatusResponse_Disk__Output)[];
  'drain': (_gitaly_gossip_v1_DrainResponse__Output | null);
}
