// Original file: proto/shared.proto

export const ReferenceBackend = {
  REFERENCE_BACKEND_UNSPECIFIED: 'REFERENCE_BACKEND_UNSPECIFIED',
  REFERENCE_BACKEND_FILES: 'REFERENCE_BACKEND_FILES',
  REFERENCE_BACKEND_REFTABLE: 'REFERENCE_BACKEND_REFTABLE',
  REFERENCE_BACKEND_MVCC: 'REFERENCE_BACKEND_MVCC',
} as const;

export type ReferenceBackend =
  | 'REFERENCE_BACKEND_UNSPECIFIED'
  | 0
  | 'REFERENCE_BACKEND_FILES'
  | 1
  | 'REFERENCE_BACKEND_REFTABLE'
  | 2
  | 'REFERENCE_BACKEND_MVCC'
  | 3

export type ReferenceBackend__Output = typeof ReferenceBackend[keyof typeof ReferenceBackend]
