import { grpcUrl } from "../base/index.ts";

interface GrpcListener {
  /** HOST:PORT of the gRPC listener; "" if there is none. */
  readonly grpcAddress: string;
  readonly grpcTls: boolean;
}

/** A member's address for output: with its scheme only if it uses TLS. */
export function formatAddress({ grpcAddress, grpcTls }: GrpcListener): string {
  return grpcTls && grpcAddress !== "" ? grpcUrl(grpcAddress, grpcTls) : grpcAddress;
}
