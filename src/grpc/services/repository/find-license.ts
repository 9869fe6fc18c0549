import { displayText } from "../../../base/index.ts";
import { findLicense as find, LicenseTexts } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** License nicknames by SPDX id. */
const nicknames: Readonly<Partial<Record<string, string>>> = {
  "agpl-3.0": "GNU AGPLv3",
  "bsd-3-clause-clear": "Clear BSD",
  "gpl-2.0": "GNU GPLv2",
  "gpl-3.0": "GNU GPLv3",
  "lgpl-2.1": "GNU LGPLv2.1",
  "lgpl-3.0": "GNU LGPLv3",
  ncsa: "UIUC/NCSA",
  "odbl-1.0": "ODbL",
};

/** FindLicense: the license of the default branch. The response is empty if no file there is named like one. */
export function findLicense(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  const texts = new LicenseTexts();
  return async (request: RequestOf<"FindLicense">, call: CallContext): Promise<ResponseOf<"FindLicense">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    const found = await find(version, texts, call.signal);
    if (!found) return {};
    const licensePath = displayText(found.path);
    // Clients show the nickname.
    if (!found.license) return { licenseShortName: "other", licenseName: "Other", licenseNickname: "LICENSE", licensePath };
    const licenseShortName = found.license.id.toLowerCase();
    const { name: licenseName, url: licenseUrl } = found.license;
    return { licenseShortName, licenseName, licenseUrl, licensePath, licenseNickname: nicknames[licenseShortName] ?? "" };
  };
}
