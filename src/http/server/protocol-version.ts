/** The highest protocol version in a `Git-Protocol` header; "" if it names none. */
export function protocolVersion(header: string | string[] | undefined): "" | "version=1" | "version=2" {
  const requested = [header ?? []].flat().join(":").split(":");
  if (requested.includes("version=2")) return "version=2";
  return requested.includes("version=1") ? "version=1" : "";
}
