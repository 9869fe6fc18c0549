import { CodedError, errnoOf } from "../../base/index.ts";

/** The versions that the drivers are tested with. Later ones need Node 22. */
const peersByScheme = {
  azblob: "@azure/storage-blob@12.32.0 @azure/identity@4.13.1",
  gs: "@google-cloud/storage@7.22.0",
};

/** Loads an optional peer dependency of a driver. Errors: `bad_config` with the install command if it is missing. */
export async function importPeer<T>(scheme: keyof typeof peersByScheme, load: () => Promise<T>): Promise<T> {
  try {
    return await load();
  } catch (error) {
    // The precompiled command loads packages with `require`, whose error has the second code.
    if (errnoOf(error) !== "ERR_MODULE_NOT_FOUND" && errnoOf(error) !== "MODULE_NOT_FOUND") throw error;
    const remedy = `run "npm install ${peersByScheme[scheme]}", with --global if gitaly is installed globally`;
    throw new CodedError("bad_config", `${scheme}:// needs a library that is not installed; ${remedy}`, { key: "object_storage.url" });
  }
}
