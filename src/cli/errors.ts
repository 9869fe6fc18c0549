import { CodedError, type Fields } from "../base/index.ts";
import { type TlsFailure, tlsFailureOf } from "../network/index.ts";
import { plain } from "./output.ts";

/** The command line is wrong; ends with exit code 2. */
export class UsageError extends Error {
  readonly hint: string | undefined;

  constructor(message: string, hint?: string) {
    super(message);
    this.name = "UsageError";
    this.hint = hint;
  }
}

/** The printed lines and the exit code for an error. */
export interface ErrorOutput {
  /** Lines for stderr. */
  readonly lines: readonly string[];
  readonly exitCode: 1 | 2;
}

interface Problem {
  readonly where: string;
  readonly name: string;
  readonly message: string;
}

/** Formats an error for the user, without a stack trace. `addr` is the node that the command called, if any. */
export function explainError(error: unknown, addr: string | undefined): ErrorOutput {
  if (error instanceof UsageError) return { lines: withHint(`gitaly: ${error.message}`, error.hint), exitCode: 2 };
  if (CodedError.is(error)) return explainCoded(error, addr);
  return { lines: [`gitaly: ${plain(error instanceof Error ? error.message : String(error))}`], exitCode: 1 };
}

function explainCoded(error: CodedError, addr: string | undefined): ErrorOutput {
  const problems = error.fields["problems"];
  if (Array.isArray(problems)) return { lines: (problems as Problem[]).map(problemLine), exitCode: 2 };
  const line = `gitaly: ${plain(error.message)}${formatFields(error.fields)}`;
  switch (error.code) {
    case "not_built_yet":
      // A node that lacks this RPC responds with a gRPC status.
      if ("grpcCode" in error.fields) return { lines: [line], exitCode: 1 };
      return { lines: withHint(line, "docs/reference/configuration.md lists what is not built yet"), exitCode: 2 };
    case "bad_config":
      return { lines: [line], exitCode: 2 };
    case "data_dir_in_use":
      return { lines: withHint(line, inUseHint(error.fields["joinWith"])), exitCode: 1 };
    case "unauthenticated":
      return {
        lines: withHint(line, "the node requires the cluster's token: give --token-file FILE, GITALY_AUTH_TOKEN or GITALY_CONFIG_FILE"),
        exitCode: 1,
      };
    case "permission_denied":
      return { lines: withHint(line, "check that the token is this cluster's, and that this machine's clock is correct"), exitCode: 1 };
    case "node_unavailable":
    case "redirect_exhausted":
      if ("tls" in error.fields) return { lines: withHint(line, tlsHints[tlsFailureOf(error.fields["tls"]) ?? "unknown_ca"]), exitCode: 1 };
      // An error that names a node came from a node, so one is running.
      return { lines: withHint(line, "node" in error.fields ? undefined : unavailableHint(addr)), exitCode: 1 };
    default:
      return { lines: [line], exitCode: 1 };
  }
}

const tlsHints: Readonly<Record<TlsFailure, string>> = {
  expired: `the node's certificate or that of its CA has expired; "gitaly check" on its host names the file`,
  not_yet_valid: "the node's certificate is not valid yet; check this machine's clock",
  unknown_ca: "if the node's certificate is signed by a private CA, give --ca-file FILE, or GITALY_TLS_CA_PATH",
  wrong_name: "give --addr a host that the node's certificate covers",
  client_certificate: "the node requires a valid client certificate from a CA in its tls.client_ca_path",
};

function inUseHint(joinWith: unknown): string {
  if (joinWith === "") return "that node is not part of a cluster; stop it first, or give this one --data-dir DIR";
  const command = typeof joinWith === "string" ? plain(joinWith) : "gitaly serve --join-addr URL";
  return `to add a node to its cluster: npx ${command}; for a cluster of its own: --data-dir DIR`;
}

function problemLine({ where, name, message }: Problem): string {
  return `gitaly: ${plain([where, name, message].filter((part) => part !== "").join(": "))}`;
}

function unavailableHint(addr: string | undefined): string | undefined {
  if (addr === undefined) return undefined;
  return `is a node running at ${plain(addr)}? start one with: npx gitaly serve; or name another with --addr URL, which takes its gRPC address`;
}

function withHint(line: string, hint: string | undefined): string[] {
  return hint === undefined ? [line] : [line, `hint: ${hint}`];
}

/** Machine-readable fields, and fields that are shown elsewhere. */
const hiddenFields = ["grpcCode", "method", "joinWith"];

/** Formats the short fields of an error in brackets. */
function formatFields(fields: Fields): string {
  const formatted = Object.entries(fields)
    .filter(
      ([name, value]) =>
        !hiddenFields.includes(name) &&
        ["string", "number", "bigint", "boolean"].includes(typeof value) &&
        value !== "" &&
        String(value).length <= 300,
    )
    .map(([name, value]) => `${name}: ${plain(String(value))}`);
  return formatted.length === 0 ? "" : ` (${formatted.join(", ")})`;
}
