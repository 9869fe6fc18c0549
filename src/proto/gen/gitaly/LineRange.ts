// Original file: proto/shared.proto

import type { Long } from '@grpc/proto-loader';

export interface LineRange {
  'start'?: (number | string | Long);
  'end'?: (number | string | Long);
}

export interface LineRange__Output {
  'start': (string);
  'end': (string);
}
