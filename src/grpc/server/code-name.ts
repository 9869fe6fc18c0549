import { status } from "@grpc/grpc-js";

const special: Partial<Record<status, string>> = { [status.OK]: "OK", [status.CANCELLED]: "Canceled" };
const names = new Map(
  Object.values(status)
    .filter((code) => typeof code === "number")
    .map((code) => [code, special[code] ?? toPascalCase(status[code])]),
);

/** Formats a status code as gRPC servers do in logs and metrics, for example `NotFound`. */
export function codeName(code: status): string {
  return names.get(code) ?? "Unknown";
}

function toPascalCase(constant: string): string {
  return constant
    .split("_")
    .map((word) => word.charAt(0) + word.slice(1).toLowerCase())
    .join("");
}
