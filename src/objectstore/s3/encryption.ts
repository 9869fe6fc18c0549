import type { ServerSideEncryption } from "@aws-sdk/client-s3";

/** The server-side encryption that writes request, as input of the SDK's commands. Empty for the bucket's default. */
export interface S3Encryption {
  readonly ServerSideEncryption?: ServerSideEncryption;
  readonly SSEKMSKeyId?: string;
}

/** The same as request headers. */
export function encryptionHeaders({ ServerSideEncryption: algorithm, SSEKMSKeyId: keyId }: S3Encryption): Record<string, string> {
  return {
    ...(algorithm === undefined ? {} : { "x-amz-server-side-encryption": algorithm }),
    ...(keyId === undefined ? {} : { "x-amz-server-side-encryption-aws-kms-key-id": keyId }),
  };
}
