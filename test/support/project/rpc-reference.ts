import { readFileSync } from "node:fs";
import { join } from "node:path";
import protobuf from "protobufjs";
import { packageRoot } from "../../../src/base/index.ts";
import { projectFiles } from "./source-files.ts";

const intro = `# gRPC calls

This page is generated from the comments in \`proto/\`; run its test with \`UPDATE_REFERENCE=1\` to update it.

The services of package \`gitaly\` are those of Gitaly 18.9: programs written for Gitaly work with a cluster or a standalone node.
Tier 1 covers git transport and the repository lifecycle, tier 2 the reads behind a forge's UI, tier 3 server-side writes, tier 4 the rest.

Every call on a repository can also end with \`INVALID_ARGUMENT\` (an invalid storage or repository name, a malformed revision), \`NOT_FOUND\` (no such repository),
\`UNAUTHENTICATED\` or \`PERMISSION_DENIED\` (a missing or wrong token), \`RESOURCE_EXHAUSTED\` (a limit, with \`LimitError\`), \`UNAVAILABLE\` (retry), or a [redirect](../design/routing.md).
`;

const kinds = ["unary", "server streaming", "client streaming", "bidirectional streaming"];

/** The text of docs/reference/rpc.md. `served` has names such as `gitaly.RefService/ListRefs`. */
export function rpcReference(served: readonly string[]): string {
  const services = projectFiles
    .filter((path) => /^proto\/(?:gitaly_gossip\/v1\/)?[a-z]+\.proto$/.test(path))
    .flatMap((path) => servicesIn(readFileSync(join(packageRoot, path), "utf8")));
  const isServed = (service: protobuf.Service, name: string) => served.includes(`${service.fullName.slice(1)}/${name}`);
  const sections = services.flatMap((service) => {
    const rows = service.methodsArray.filter(({ name }) => isServed(service, name)).map(row);
    return rows.length === 0 ? [] : [[`## ${service.fullName.slice(1)}`, "", header, ...rows, ""].join("\n")];
  });
  const missing = services.flatMap((service) => {
    const names = service.methodsArray.map(({ name }) => name).filter((name) => !isServed(service, name));
    return names.length === 0 ? [] : [`- ${service.name}: ${names.map((name) => `\`${name}\``).join(", ")}`];
  });
  const reason = "These return `UNIMPLEMENTED` with their name. They serve only Gitaly's or Praefect's internals, or have no known caller:";
  const rest = ["## Not planned", "", reason, "", ...missing, ""].join("\n");
  return [intro, ...sections, rest].join("\n");
}

const header = "| call | tier | kind | reads or writes | description | specific status codes |\n|---|---|---|---|---|---|";

function servicesIn(source: string): readonly protobuf.Service[] {
  const { root } = protobuf.parse(source, new protobuf.Root(), { alternateCommentMode: true });
  const visit = (at: protobuf.NamespaceBase): protobuf.Service[] =>
    at.nestedArray.flatMap((nested) =>
      nested instanceof protobuf.Service ? [nested] : nested instanceof protobuf.Namespace ? visit(nested) : [],
    );
  return visit(root);
}

/** A comment says what the call answers. Lines may follow with codes, each of them in capitals, and with the tier. */
function row(method: protobuf.Method): string {
  const lines = (method.comment ?? "").split("\n");
  const tier = lines.flatMap((line) => /^Tier (\d)\.$/.exec(line)?.[1] ?? []);
  const codes = lines.filter((line) => /^[A-Z]+_?[A-Z]+\b[^a-z]/.test(line));
  const text = lines.filter((line) => !codes.includes(line) && !line.startsWith("Tier ")).join(" ");
  const kind = kinds[(method.requestStream ? 2 : 0) + (method.responseStream ? 1 : 0)];
  const op = (method.parsedOptions as { "(op_type)"?: { op?: string } }[] | undefined)?.find((one) => "(op_type)" in one)?.["(op_type)"]
    ?.op;
  const writes = op === undefined ? "" : op === "ACCESSOR" ? "reads" : "writes";
  return `| \`${method.name}\` | ${tier.join()} | ${kind} | ${writes} | ${text} | ${codes.join(" ")} |`;
}
