// Original file: proto/gitaly_gossip/v1/cluster.proto

export const RefMove = {
  REF_MOVE_UNSPECIFIED: 'REF_MOVE_UNSPECIFIED',
  REF_MOVE_FAST_FORWARD: 'REF_MOVE_FAST_FORWARD',
  REF_MOVE_FORCED: 'REF_MOVE_FORCED',
} as const;

export type RefMove =
  | 'REF_MOVE_UNSPECIFIED'
  | 0
  | 'REF_MOVE_FAST_FORWARD'
  | 1
  | 'REF_MOVE_FORCED'
  | 2

export type RefMove__Output = typeof RefMove[keyof typeof RefMove]
