import { CodedError } from "../../../base/index.ts";
import type { ReferenceBackend__Output } from "../../../proto/gen/gitaly/ReferenceBackend.ts";

/** Checks the ref format that a request wants for a new repository. Nodes create only git's `files` format. Errors: `invalid_argument`. */
export function checkReferenceBackend(backend: ReferenceBackend__Output): void {
  if (backend === "REFERENCE_BACKEND_UNSPECIFIED" || backend === "REFERENCE_BACKEND_FILES") return;
  throw new CodedError("invalid_argument", "unsupported reference backend", { backend });
}
