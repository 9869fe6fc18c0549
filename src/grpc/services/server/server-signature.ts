import type { ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** ServerSignature: the public key with which the node signs commits; empty if it has none. */
export function serverSignature(deps: Pick<ServicesDeps, "signer">) {
  return async (): Promise<ResponseOf<"ServerSignature">> => ({ publicKey: Buffer.from(deps.signer?.publicKey ?? "", "latin1") });
}
