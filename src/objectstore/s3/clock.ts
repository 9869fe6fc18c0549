import type { S3Client } from "@aws-sdk/client-s3";
import type { Clock } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { describeClockSkew } from "../common/clock-skew.ts";

interface S3ClockDeps {
  readonly client: S3Client;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The store's time, which signatures must carry. The offset from this machine's clock is shared with the SDK's commands. */
export class S3Clock {
  readonly #deps: S3ClockDeps;
  #hasWarned = false;

  constructor(deps: S3ClockDeps) {
    this.#deps = deps;
  }

  now(): number {
    return this.#deps.clock.now() + this.#deps.client.config.systemClockOffset;
  }

  /** Takes the time from the headers of a response, unless it comes from a cache. */
  observe(headers: Readonly<Record<string, string>>): void {
    const { client, clock, logger } = this.#deps;
    const offsetMs = Date.parse(headers["date"] ?? "") - clock.now();
    if (Number.isNaN(offsetMs) || headers["age"] !== undefined) return;
    client.config.systemClockOffset = offsetMs;
    const skew = describeClockSkew(offsetMs);
    if (skew === undefined || this.#hasWarned) return;
    this.#hasWarned = true;
    logger.warn("the clocks of this machine and the object store differ", { reason: skew });
  }
}
