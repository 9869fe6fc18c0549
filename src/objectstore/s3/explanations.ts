import { throttlingAdvice, unknownCaCodes } from "../common/bucket-failure.ts";

/** What is known about a failed request. */
export interface S3Failure {
  readonly status: number | undefined;
  /** The S3 error code, or an errno. */
  readonly name: string;
  /** Never shown, since some stores echo keys and signatures. */
  readonly message: string;
  /** The bucket's region, if the response names it. */
  readonly region: string | undefined;
}

/** The cause and remedy if the SDK finds no region. */
export const noRegion = "the object store has no valid region; add region=REGION to its URL, or set AWS_REGION";

const expired = "this node's credentials for the object store have expired; renew them";
const unknownCa = "the object store's certificate is from an unknown CA; set AWS_CA_BUNDLE to a PEM file with that CA";
const notS3 = "the response is not from an S3 API; check the endpoint, whether it needs https://, and the proxy";

const credentialMistakes: Readonly<Record<string, string>> = {
  CredentialsProviderError:
    "this node finds no credentials for the object store; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY or AWS_PROFILE, or attach an IAM role",
  ExpiredToken: expired,
  InvalidAccessKeyId: "the object store does not know this node's access key; check the key and the endpoint",
  InvalidToken: "the object store does not accept this node's session token; renew it",
  SignatureDoesNotMatch: "the object store does not accept this node's secret key; check it, and that no proxy changes the Host header",
  TokenRefreshRequired: expired,
};

const otherMistakes: Readonly<Record<string, string>> = {
  NoSuchBucket: "the object store's bucket does not exist; create it, or correct its name in the URL",
  RequestTimeTooSkewed: "this machine's clock differs too much from the object store's; synchronize both with NTP",
  ...Object.fromEntries(unknownCaCodes.map((code) => [code, unknownCa])),
  ERR_TLS_CERT_ALTNAME_INVALID: "the object store's certificate is for another host name; check the endpoint and forcePathStyle",
};

const wrongRegionCodes = ["PermanentRedirect", "AuthorizationHeaderMalformed", "IllegalLocationConstraintException", "InvalidRegion"];

const writeRemedy = "grant s3:PutObject, and add sse= to the URL if the bucket policy requires an encryption header";

/** By operation. Without s3:ListBucket, AWS denies the read of a key that does not exist. */
const permissionRemedies: Readonly<Record<string, string>> = {
  get: "grant s3:GetObject and s3:ListBucket",
  list: "grant s3:ListBucket",
  delete: "grant s3:DeleteObject",
  copy: "grant s3:GetObject and s3:PutObject",
  abandon: "grant s3:AbortMultipartUpload",
  sweep: "grant s3:ListBucketMultipartUploads, s3:ListMultipartUploadParts and s3:AbortMultipartUpload",
};

/** True if the store refused the request's credentials, or there are none. */
export function isCredentialMistake({ name }: S3Failure): boolean {
  return Object.hasOwn(credentialMistakes, name);
}

/** The cause and remedy of a mistake that fails requests of every kind, until someone corrects it. */
export function setupMistake(failure: S3Failure): string | undefined {
  const { status, name, message, region } = failure;
  if (isCredentialMistake(failure)) return credentialMistakes[name];
  if (Object.hasOwn(otherMistakes, name)) return otherMistakes[name];
  // A TLS port responds to plain HTTP with a bare 400.
  if (name === "Error" && status === 400) return notS3;
  if (status === 301 || wrongRegionCodes.includes(name)) {
    return `the object store's bucket is in another region; set region=${region ?? "REGION"} in its URL`;
  }
  return status === undefined && message === "Region is missing" ? noRegion : undefined;
}

/** The cause of a failure, with its remedy; undefined if the response says it all. */
export function explain(failure: S3Failure, op: string): string | undefined {
  const { status, name, message } = failure;
  const mistake = setupMistake(failure);
  if (mistake !== undefined) return mistake;
  const kmsAction = /\bkms:[A-Z][A-Za-z]{1,40}/.exec(message)?.[0];
  if (name === "AccessDenied") {
    const remedy = kmsAction === undefined ? (permissionRemedies[op] ?? writeRemedy) : `grant ${kmsAction} on the KMS key`;
    return `the object store denies access; ${remedy}`;
  }
  if (/^kms[.:]/i.test(name)) return "the object store cannot use the KMS key; check kmsKeyId in the URL, and that the key is enabled";
  if (name === "SlowDown") return throttlingAdvice;
  if (name === "Error" && status !== undefined && status < 500) return notS3;
  if (name === "NoSuchKey" && op === "list") return "the endpoint has a path; it must not include the bucket";
  const ifEncrypted = op === "put" ? "; if the URL has sse= or kmsKeyId=, the store may have no key service" : "";
  return status === 501 ? `the object store does not implement this request${ifEncrypted}` : undefined;
}
