import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageRoot } from "../../../src/base/index.ts";
import { groupsIn, metricsIn } from "../../support/observability/promql-names.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

const read = (...path: string[]) => readFileSync(join(packageRoot, "docs", ...path), "utf8");

interface Panel {
  readonly title: string;
  readonly targets?: readonly { readonly expr: string; readonly legendFormat: string }[];
}

const alerts = read("deploy", "monitoring", "alerts.yml")
  .split("- alert: ")
  .slice(1)
  .map((text) => ({ name: /^\w+/.exec(text)?.[0] ?? "", text }));
const panels = (JSON.parse(read("deploy", "monitoring", "grafana.json")) as { readonly panels: readonly Panel[] }).panels;
const expressions = [
  ...alerts.map(({ name, text }) => ({ where: name, expr: text })),
  ...panels.flatMap(({ title, targets = [] }) => targets.map(({ expr }) => ({ where: title, expr }))),
];

/** The labels of each metric, as docs/reference lists them. */
const labelsOf = new Map(
  [...read("reference", "metrics.md").matchAll(/^\| `(\w+)` \| \w+ \| ([^|]*) \|/gm)].map(([, name = "", labels = ""]) => [
    name,
    labels.split(", "),
  ]),
);

test("a node has every metric that alerts and dashboard ask for, with these labels", async () => {
  await using nodes = await ServerFixture.open();
  const node = await nodes.start("n1");
  // The database is opened in the background.
  await node.idle();
  const page = await node.metrics();
  expect(page).toContain("dblb_primaries");
  const served = new Set([...page.matchAll(/^# TYPE (\w+) /gm)].map(([, name]) => name));
  const unknown = expressions.flatMap(({ where, expr }) => {
    const metrics = metricsIn(expr);
    const all = new Set(metrics.flatMap(({ name }) => labelsOf.get(name) ?? []));
    return [
      ...metrics.filter(({ name }) => !served.has(name)).map(({ name }) => `${where}: ${name}`),
      ...metrics.flatMap(({ name, labels }) =>
        labels.filter((one) => !labelsOf.get(name)?.includes(one)).map((one) => `${where}: ${name}{${one}}`),
      ),
      ...groupsIn(expr)
        .filter((label) => !all.has(label))
        .map((label) => `${where}: by (${label})`),
    ];
  });
  expect(unknown).toEqual([]);
  expect(expressions.length).toBeGreaterThan(30);
});

test("every alert has a section that says what to do, and links to it", () => {
  const sections = [...read("guides", "alerts.md").matchAll(/^## (Gitaly\w+)$/gm)].map(([, name]) => name);
  expect(sections).toEqual(alerts.map(({ name }) => name));
  const links = alerts.map(({ text }) => /runbook_url: \S+\/docs\/guides\/alerts\.md#(\S+)/.exec(text)?.[1]);
  expect(links).toEqual(alerts.map(({ name }) => name.toLowerCase()));
});
