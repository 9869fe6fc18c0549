import { readPolicy } from "../../../policy/admission/index.ts";
import type { Pages } from "../page.ts";
import { archiveResponse } from "./files/archive-response.ts";
import { blamePage } from "./files/blame-page.tsx";
import { directoryPage } from "./files/directory-page.tsx";
import { filePage } from "./files/file-page.tsx";
import { rawPage } from "./files/raw-page.ts";
import { orRoot } from "./revision-menu.tsx";

export const treePages: Pages = {
  "": { policy: readPolicy("CommitService/GetTreeEntries"), serve: directoryPage },
  tree: { policy: readPolicy("CommitService/GetTreeEntries"), serve: orRoot(directoryPage) },
  blob: { policy: readPolicy("CommitService/TreeEntry"), serve: orRoot(filePage) },
  blame: { policy: readPolicy("CommitService/RawBlame"), serve: orRoot(blamePage) },
  archive: { policy: readPolicy("RepositoryService/GetArchive"), serve: archiveResponse },
  raw: { policy: readPolicy("CommitService/TreeEntry"), serve: rawPage },
};
