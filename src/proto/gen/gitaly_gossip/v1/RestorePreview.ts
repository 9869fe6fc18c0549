// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { RefMove as _gitaly_gossip_v1_RefMove, RefMove__Output as _gitaly_gossip_v1_RefMove__Output } from '../../gitaly_gossip/v1/RefMove.ts';

export interface _gitaly_gossip_v1_RestorePreview_Ref {
  'name'?: (Buffer | Uint8Array | string);
  'oldOid'?: (string);
  'newOid'?: (string);
  'oldTarget'?: (Buffer | Uint8Array | string);
  'newTarget'?: (Buffer | Uint8Array | string);
  'move'?: (_gitaly_gossip_v1_RefMove);
}

export interface _gitaly_gossip_v1_RestorePreview_Ref__Output {
  'name': (Buffer);
  'oldOid': (string);
  'newOid': (string);
  'oldTarget': (Buffer);
  'newTarget': (Buffer);
  'move': (_gitaly_gossip_v1_RefMove__Output);
}

export interface RestorePreview {
  'refs'?: (_gitaly_gossip_v1_RestorePreview_Ref)[];
  'deleted'?: (number);
  'moved'?: (number);
  'created'?: (number);
  'createsRepository'?: (boolean);
  'pastDamage'?: (boolean);
  'addedProtection'?: (Buffer | Uint8Array | string)[];
  'digest'?: (string);
  'addsHooks'?: (boolean);
}

export interface RestorePreview__Output {
  'refs': (_gitaly_gossip_v1_RestorePreview_Ref__Output)[];
  'deleted': (number);
  'moved': (number);
  'created': (number);
  'createsRepository': (boolean);
  'pastDamage': (boolean);
  'addedProtection': (Buffer)[];
  'digest': (string);
  'addsHooks': (boolean);
}
