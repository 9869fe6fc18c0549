import { CodedError } from "../../base/index.ts";
import type { Generations } from "../../repository/index.ts";
import type { ServicesDeps } from "./services-deps.ts";

/** The earlier generations of the node's repositories. Errors: `failed_precondition` in standalone mode. */
export function generationsOf({ repositories }: Pick<ServicesDeps, "repositories">): Generations {
  const { generations } = repositories();
  if (generations) return generations;
  throw new CodedError("failed_precondition", "repositories have no generations in standalone mode; use git's own commands on the disk");
}
