import type { DiscoveryOptions } from "../../db/index.ts";

/** Where the catalog's database is. */
export type DatabaseLocation =
  /** In the data directory of this node, or of another one on the same host. */
  | { readonly kind: "embedded"; readonly directory: string }
  | {
      readonly kind: "urls";
      readonly primary: string;
      readonly replicas: readonly string[];
      /** How this node discovers additional servers. Other nodes may do it differently. */
      readonly discovery?: DiscoveryOptions;
    }
  | { readonly kind: "none" };
