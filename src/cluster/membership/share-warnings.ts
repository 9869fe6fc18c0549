import type { Logger } from "../../observability/index.ts";
import type { MemberView } from "../../routing/index.ts";
import { withdrawnNote } from "./member-view.ts";

/** Logs a warning about each ready member that owns no repositories, or fewer than it announces, once while it is in the view. */
export class ShareWarnings {
  readonly #logger: Logger;
  #warned: ReadonlySet<string> = new Set();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  check({ members }: MemberView): void {
    const warned = new Set<string>();
    for (const { name, status, note } of members) {
      if (this.#warned.has(name)) warned.add(name);
      else if (status === "ready" && note !== "" && note !== withdrawnNote) {
        warned.add(name);
        this.#logger.warn("a ready member owns no repositories, or fewer than it announces", { member: name, reason: note });
      }
    }
    this.#warned = warned;
  }
}
