import type { Host, Lease } from "../hosts/host.ts";
import { Permit } from "./permit.ts";

/** A host for work that keeps its connection. The permit is released together with the connection. */
export function heldHost(host: Host, permit: Permit): Pick<Host, "acquire" | "name" | "role"> {
  return {
    name: host.name,
    role: host.role,
    acquire: async (signal) => {
      const lease = await host.acquire(signal);
      let held: Permit = permit.retain();
      return {
        query: lease.query,
        driver: lease.driver,
        get transactionStatus(): Lease["transactionStatus"] {
          return lease.transactionStatus;
        },
        discard: lease.discard,
        reset: lease.reset,
        park: () => {
          lease.park();
          held[Symbol.dispose]();
          held = Permit.none;
        },
        [Symbol.dispose]: () => {
          lease[Symbol.dispose]();
          held[Symbol.dispose]();
        },
      };
    },
  };
}
