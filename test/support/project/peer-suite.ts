/** Whether a suite's peers are available. */
export interface PeerSuite {
  /** The reason why they are missing; undefined if they are available. */
  readonly missing: string | undefined;
  /** True on CI, where the peers are installed and missing ones are an error. */
  readonly required: boolean;
}

/** If a suite cannot run, prints the reason. */
export function peerSuite(name: string, missing: string | undefined): PeerSuite {
  const required = process.env["CI"] !== undefined && process.env["GITALY_TEST_PEERS"] === "1";
  if (missing !== undefined) process.stdout.write(`${name}: ${required ? "failed" : "skipped"}: ${missing}\n`);
  return { missing, required };
}
