import { CodedError, toByteString } from "../../../../base/index.ts";
import { type ArchiveOptions, archive, hasLfsPointers } from "../../../../operations/read/index.ts";
import { shortRefName } from "../../../../refs/index.ts";
import { responseFrom, type WebRequest, type WebResponse } from "../../../site/index.ts";
import type { PagesDeps } from "../../page.ts";
import { projectName } from "../project-name.ts";
import { openView } from "../repository-view.ts";
import { shortRevision } from "../revision-names.ts";
import { openLfsObject } from "./lfs-object.ts";

const types: Readonly<Record<string, string>> = {
  tar: "application/x-tar",
  "tar.gz": "application/gzip",
  zip: "application/zip",
};

/** Sends the files of a revision as an archive, with LFS objects instead of their pointers. `rest` is, for example, `v1.0.tar.gz`. Errors: `not_found`. */
export async function archiveResponse(request: WebRequest, rest: string, deps: PagesDeps): Promise<WebResponse> {
  const [, revision = "", format = ""] = /^(.+?)\.(tar\.gz|tar|zip)$/s.exec(rest) ?? [];
  if (revision === "") throw new CodedError("not_found", "an archive URL must end in .tar.gz, .tar or .zip");
  return await responseFrom(await openView(request, revision, deps), async (view) => {
    const { repository, version, path, commitOid } = view;
    if (commitOid === undefined || path !== "") throw new CodedError("not_found", "there is no such branch, tag or commit");
    const name = `${projectName(repository)}-${shortRevision(shortRefName(view.revision))}`.replace(/[^\w.-]+/g, "-");
    const open: ArchiveOptions["openLfsObject"] = async (oid, signal) => {
      const object = await openLfsObject(view, oid, deps, signal);
      return object && { sizeBytes: object.sizeBytes, content: object.read({ from: 0, to: object.sizeBytes }) };
    };
    // Without pointers, the archive stays git's own, byte for byte.
    const hasPointers = await hasLfsPointers(version, commitOid, request.signal);
    const options = {
      format: format as ArchiveOptions["format"],
      prefix: toByteString(`${name}/`),
      openLfsObject: hasPointers ? open : undefined,
    };
    return {
      headers: {
        "Content-Type": types[format] ?? "application/octet-stream",
        "Content-Disposition": `attachment; filename="${name}.${format}"`,
      },
      body: archive(version, commitOid, options, request.signal),
    };
  });
}
