const kebab = (name: string) =>
  name
    .replace(/([a-z0-9])([A-Z])/g, "$1-$2")
    .replace(/([A-Z]+)([A-Z][a-z])/g, "$1-$2")
    .toLowerCase();

/** The folder and the name, without an ending, of the files about an RPC such as `gitaly.RefService/ListRefs`. */
export function rpcFile(rpc: string): { readonly folder: string; readonly file: string } {
  const [service = "", method = ""] = rpc.replace(/^.*\./, "").split("/");
  return { folder: kebab(service.replace(/Service$/, "")), file: kebab(method) };
}
