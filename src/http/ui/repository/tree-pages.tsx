import { readPolicy } from "../../../policy/admission/index.ts";
import type { Pages } from "../page.ts";
import { archiveResponse } from "./files/archive-response.ts";
import { blamePage } from "./files/blame-page.tsx";
import { directoryPage } from "./files/directory-page.tsx";
import { filePage } from "./files/file-page.tsx";
import { rawPage } from "./files/raw-page.ts";

export const treePages: Pages = {
  "": { policy: readPolicy("CommitService/GetTreeEntries"), serve: directoryPage },
  tree: { policy: readPolicy("CommitService/GetTreeEntries"), serve: directoryPage },
  blob: { policy: readPolicy("CommitService/TreeEntry"), serve: filePage },
  blame: { policy: readPolicy("CommitService/RawBlame"), serve: blamePage },
  archive: { policy: readPolicy("RepositoryService/GetArchive"), serve: archiveResponse },
  raw: { policy: readPolicy("CommitService/TreeEntry"), serve: rawPage },
};
