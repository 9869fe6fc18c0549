import { grpcUrl } from "../base/index.ts";
import type { Member__Output } from "../proto/gen/gitaly_gossip/v1/Member.ts";

/** A member's address for output: with its scheme only if it uses TLS. */
export function formatAddress({ grpcAddress, grpcTls }: Pick<Member__Output, "grpcAddress" | "grpcTls">): string {
  return grpcTls && grpcAddress !== "" ? grpcUrl(grpcAddress, grpcTls) : grpcAddress;
}
