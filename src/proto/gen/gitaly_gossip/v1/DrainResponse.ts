// Original file: proto/gitaly_gossip/v1/cluster.proto


// Original file: proto/gitaly_gossip/v1/cluster.proto

export const _gitaly_gossip_v1_DrainResponse_Step = {
  STEP_UNSPECIFIED: 'STEP_UNSPECIFIED',
  STEP_HAND_OVER: 'STEP_HAND_OVER',
  STEP_LEAVE_RING: 'STEP_LEAVE_RING',
  STEP_FINISH_CALLS: 'STEP_FINISH_CALLS',
  STEP_DONE: 'STEP_DONE',
} as const;

export type _gitaly_gossip_v1_DrainResponse_Step =
  | 'STEP_UNSPECIFIED'
  | 0
  | 'STEP_HAND_OVER'
  | 1
  | 'STEP_LEAVE_RING'
  | 2
  | 'STEP_FINISH_CALLS'
  | 3
  | 'STEP_DONE'
  | 4

export type _gitaly_gossip_v1_DrainResponse_Step__Output = typeof _gitaly_gossip_v1_DrainResponse_Step[keyof typeof _gitaly_gossip_v1_DrainResponse_Step]

export interface DrainResponse {
  'node'?: (string);
  'step'?: (_gitaly_gossip_v1_DrainResponse_Step);
  'runningCalls'?: (number);
  'unconfirmedPeers'?: (string)[];
}

export interface DrainResponse__Output {
  'node': (string);
  'step': (_gitaly_gossip_v1_DrainResponse_Step__Output);
  'runningCalls': (number);
  'unconfirmedPeers': (string)[];
}
