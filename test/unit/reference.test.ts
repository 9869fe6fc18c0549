import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import protobuf from "protobufjs";
import { expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { rpcNames } from "../support/grpc/services-fixture.ts";
import { errorCodes } from "../support/project/error-codes.ts";
import { parseProtos } from "../support/project/parse-protos.ts";
import { rpcReference } from "../support/project/rpc-reference.ts";
import { writtenTypeScript } from "../support/project/source-files.ts";

// Reference pages are generated from the sources; `UPDATE_REFERENCE=1 npm test` writes them.
const read = (path: string) => readFileSync(join(packageRoot, path), "utf8");

function matches(page: string, content: string, folder = "docs/reference"): void {
  const file = join(packageRoot, folder, page);
  if (process.env["UPDATE_REFERENCE"]) writeFileSync(file, content);
  expect(readFileSync(file, "utf8")).toBe(content);
}

test("docs/reference/errors.md lists every error code with its meaning", () => {
  const codes = errorCodes(read("src/base/errors.ts"));
  expect(codes.length).toBeGreaterThan(20);
  expect(codes.filter(({ meaning }) => meaning === "")).toEqual([]);
  matches(
    "errors.md",
    `# Errors\n\nEvery error has one of these codes; match on the code, never on the message.\n\n| code | meaning |\n|---|---|\n${codes.map(({ code, meaning }) => `| \`${code}\` | ${meaning} |`).join("\n")}\n`,
  );
});

test("an error code is found whatever its comment contains, and without a comment it has no meaning", () => {
  const source = `export type Code =
  /** One; two: a "word" | or another. */
  | "first"
  | "bare"
  /** The last one. */
  | "last";`;
  expect(errorCodes(source)).toEqual([
    { code: "first", meaning: 'One; two: a "word" | or another.' },
    { code: "bare", meaning: "" },
    { code: "last", meaning: "The last one." },
  ]);
});

test("docs/reference/metrics.md lists every metric", () => {
  const pattern = /\.(counter|gauge|histogram)\(\s*"([a-z0-9_]+)",\s*"([^"]+)"(?:,\s*(?:\[([^\]]*)\]|(\w+)[,)]))?/g;
  const rows = writtenTypeScript
    .filter((path) => path.startsWith("src/") && !path.startsWith("src/observability/"))
    .flatMap((path) => {
      const text = read(path);
      const labelsNamed = (name: string) => new RegExp(`const ${name} = \\[([^\\]]*)\\]`).exec(text)?.[1] ?? "";
      return [...text.matchAll(pattern)].map(([, kind, name, help, list, constant]) => {
        const labels = (constant ? labelsNamed(constant) : (list ?? "")).replace(/\.\.\.(\w+)/g, (_, spread: string) =>
          labelsNamed(spread),
        );
        return `| \`${name}\` | ${kind} | ${[...labels.matchAll(/"(\w+)"/g)].map(([, label]) => label).join(", ")} | ${help} |`;
      });
    });
  expect(rows.every((row) => row.split("|").length === 6 && !row.includes("\n"))).toBe(true);
  matches(
    "metrics.md",
    `# Metrics\n\nServed at \`/metrics\` in Prometheus' text format.\n\n| name | kind | labels | meaning |\n|---|---|---|---|\n${[...new Set(rows)].sort().join("\n")}\n`,
  );
});

test("a golden file lists the project's own messages with their field numbers, which are frozen", () => {
  const root = parseProtos(["cluster", "generation", "redirect"].map((name) => `gitaly_gossip/v1/${name}.proto`)).resolveAll();
  const sections: string[] = [];
  const visit = (object: protobuf.ReflectionObject) => {
    if (object instanceof protobuf.Type) {
      const rows = object.fieldsArray
        .sort((a, b) => a.id - b.id)
        .map(
          (field) =>
            `| ${field.id} | \`${field.name}\` | ${field instanceof protobuf.MapField ? `map of ${field.keyType} to ` : field.repeated ? "repeated " : ""}${field.type} |`,
        );
      sections.push(
        `## ${object.fullName.slice(1)}\n\n${rows.length > 0 ? `| number | field | type |\n|---|---|---|\n${rows.join("\n")}\n` : "No fields.\n"}`,
      );
    } else if (object instanceof protobuf.Enum) {
      const rows = Object.entries(object.values).map(([name, value]) => `| ${value} | \`${name}\` |`);
      sections.push(`## ${object.fullName.slice(1)}\n\n| number | value |\n|---|---|\n${rows.join("\n")}\n`);
    }
    if (object instanceof protobuf.Namespace) object.nestedArray.forEach((nested) => void visit(nested));
  };
  visit(root.lookup("gitaly_gossip.v1") as protobuf.Namespace);
  matches(
    "messages.md",
    `# Messages\n\nThe protobuf messages of package \`gitaly_gossip.v1\`: what is stored, gossiped and exchanged between nodes. Numbers are frozen: a field may be added, none is ever renumbered or reused.\n\n${sections.join("\n")}`,
    "test/unit/golden",
  );
});

test("docs/reference/rpc.md lists every gRPC call that a node answers, with what the .proto files say about it", () => {
  const page = rpcReference(rpcNames);
  const rows = page.split("\n").filter((line) => line.startsWith("| `"));
  expect(rows).toHaveLength(rpcNames.length);
  const undescribed = rows.filter((line) => /\| +\| [^|]*\|$/.test(line));
  expect(undescribed).toEqual([]);
  matches("rpc.md", page);
});
