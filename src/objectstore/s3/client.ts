import type { S3Client, S3ClientConfig } from "@aws-sdk/client-s3";
import type { Clock } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { S3Agents } from "./agents.ts";
import { isCredentialsError } from "./errors.ts";
import type { S3Location } from "./url.ts";

export interface S3ClientDeps {
  readonly agents: S3Agents;
  readonly logger: Logger;
}

const minRefreshIntervalMs = 5000;

/** Creates the SDK's client for a bucket. */
export function createS3Client(sdk: typeof import("@aws-sdk/client-s3"), location: S3Location, deps: S3ClientDeps): S3Client {
  const region = location.region ?? (location.endpoint === undefined ? undefined : "us-east-1");
  const logger = loggerForSdk(deps.logger);
  const config: S3ClientConfig & { readonly ignoreCache: boolean } = {
    logger,
    ...(region === undefined ? {} : { region }),
    ...(location.endpoint === undefined ? {} : { endpoint: location.endpoint }),
    ...(location.credentials === undefined ? {} : { credentials: location.credentials }),
    forcePathStyle: location.forcePathStyle,
    // A retry by the SDK could find the object of its own first attempt and report "occupied". Our callers retry, and handle that case.
    maxAttempts: 1,
    // Many stores refuse the newer checksum headers. Content-MD5 and the digests in artifact names guard integrity instead.
    requestChecksumCalculation: "WHEN_REQUIRED",
    responseChecksumValidation: "WHEN_REQUIRED",
    expectContinueHeader: false,
    requestHandler: { connectionTimeout: 10_000, ...deps.agents, logger },
    // The SDK passes this on to its credential providers. Without it, they read a credentials file only once.
    ignoreCache: true,
  };
  return new sdk.S3Client(config);
}

/** Creates a client that only signs, for the bucket's public endpoint. It shares the credentials of `client`, also after rotation. */
export function createS3Signer(
  sdk: typeof import("@aws-sdk/client-s3"),
  { publicEndpoint, forcePathStyle }: S3Location,
  client: S3Client,
): S3Client {
  if (publicEndpoint === undefined) return client;
  const { logger, region, credentials } = client.config;
  return new sdk.S3Client({
    logger,
    region,
    credentials,
    forcePathStyle,
    endpoint: publicEndpoint,
    responseChecksumValidation: "WHEN_REQUIRED",
    requestChecksumCalculation: "WHEN_REQUIRED",
  });
}

/**
 * Makes the client reload its credentials when the store refuses them: they may have been rotated in their file. The refused request fails,
 * and the next one uses the new credentials. Concurrent failures share one refresh. Returns a wrapper that does the same for a request that
 * is not one of the client's commands.
 */
export function refreshRefusedCredentials(client: S3Client, clock: Clock): <T>(send: () => Promise<T>) => Promise<T> {
  let refreshing: Promise<unknown> | undefined;
  let refreshedMs = Number.NEGATIVE_INFINITY;
  const refresh = async (sentMs: number) => {
    if (!refreshing && sentMs >= refreshedMs && clock.monotonic() - refreshedMs >= minRefreshIntervalMs) {
      refreshing = client.config
        .credentials({ forceRefresh: true })
        .catch(() => {})
        .finally(() => {
          refreshing = undefined;
          refreshedMs = clock.monotonic();
        });
    }
    await refreshing;
  };
  const renewing = async <T>(send: () => Promise<T>): Promise<T> => {
    const sentMs = clock.monotonic();
    try {
      return await send();
    } catch (error) {
      if (isCredentialsError(error)) await refresh(sentMs);
      throw error;
    }
  };
  const middleware = { step: "initialize", name: "refreshRefusedCredentials" } as const;
  client.middlewareStack.add((next) => (request) => renewing(() => next(request)), middleware);
  return renewing;
}

/**
 * Without a logger the SDK writes its warnings to the console. What it logs about each request is dropped, since it contains the request.
 */
function loggerForSdk(logger: Logger): NonNullable<S3ClientConfig["logger"]> {
  const ignore = () => {};
  const warn = (warning: unknown) => {
    // The SDK logs this for every failed upload. It does not know that the caller retries.
    const level = String(warning).includes("non-retryable streaming request") ? "debug" : "warn";
    logger[level]("the S3 client warns", { warning: String(warning) });
  };
  return { trace: ignore, debug: ignore, info: ignore, error: ignore, warn };
}
