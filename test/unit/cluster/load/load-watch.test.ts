import { expect, test } from "vitest";
import type { LoadFigures } from "../../../../src/cluster/load/load-meter.ts";
import { LoadWatch, type LoadWatchOptions } from "../../../../src/cluster/load/load-watch.ts";
import type { NodeLoad } from "../../../../src/cluster/membership/membership.ts";
import { NodeStatus } from "../../../../src/cluster/node-status.ts";
import { createMetrics, type LogFields, silentLogger } from "../../../../src/observability/index.ts";
import type { MemberInfo } from "../../../../src/routing/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { noJitter } from "../../../support/base/sim-random.ts";
import { memberInfo, memberView } from "../../../support/cluster/member-view.ts";

const idle: LoadFigures = { processor: 0, runQueue: 0, eventLoop: 0, disk: 0, packs: 0 };

function watched(options: Partial<LoadWatchOptions> = {}, othersPercent = 20, more: readonly MemberInfo[] = []) {
  const clock = new SimClock();
  const status = new NodeStatus();
  const metrics = createMetrics();
  const announced: NodeLoad[] = [];
  const lines: [string, LogFields | undefined][] = [];
  const machine = { figures: idle };
  const given: { readonly weight: number; readonly announced: number }[] = [];
  const members = [
    memberInfo("self"),
    memberInfo("other", { loadPercent: othersPercent }),
    // Neither of these can take a repository.
    memberInfo("starts", { status: "warming" }),
    memberInfo("withdrawn", { weight: 0 }),
    ...more,
  ];
  const watch = new LoadWatch(
    { weight: 2, adaptsWeight: true, ...options },
    {
      clock,
      random: noJitter,
      status,
      metrics,
      logger: { ...silentLogger, info: (message, fields) => void lines.push([message, fields]) },
      views: { current: memberView("self", members, ["self", "other"]) },
      membership: { setLoad: (load) => void announced.push(load) },
      shed: async (weight) => void given.push({ weight, announced: announced.at(-1)?.weightShare ?? 1 }),
      read: () => machine.figures,
    },
  );
  const stop = new AbortController();
  const running = watch.task.run(stop.signal);
  status.state = "ready";
  const end = async () => {
    stop.abort();
    await running;
  };
  return { clock, status, metrics, announced, given, lines, machine, end };
}

test("a node with too much to do announces a smaller weight, says so in one line and in its metrics", async () => {
  const { clock, metrics, announced, given, lines, machine, end } = watched();
  machine.figures = { ...idle, disk: 2 };
  await clock.advance(90_000);
  await end();
  expect(announced.at(-1)).toEqual({ percent: 100, weightShare: 0.75 });
  // The next owners fetch first, while this node still owns everything.
  expect(given).toEqual([{ weight: 1.5, announced: 1 }]);
  expect(announced.filter(({ weightShare }) => weightShare === 1).length).toBeLessThanOrEqual(4);
  expect(lines).toEqual([
    [
      "the node is overloaded and lowers its weight",
      { weight: 1.5, configuredWeight: 2, load: expect.closeTo(0.97, 1), parts: { ...idle, disk: 2 } },
    ],
  ]);
  const page = await metrics.expose();
  expect(page).toContain("gitaly_cluster_weight 1.5");
  expect(page).toContain('gitaly_cluster_load_part{part="disk"} 2');
});

test.each<[string, Partial<LoadWatchOptions>, number, MemberInfo[]?]>([
  ["if the others are as busy", {}, 100],
  ["if the others are as busy, as far as they say", {}, 100, [memberInfo("older", { loadPercent: undefined })]],
  ["if its weight must not follow its load", { adaptsWeight: false }, 0],
])("a full node keeps its weight %s, and says how busy it is", async (_, options, othersPercent, more) => {
  const { clock, announced, machine, end } = watched(options, othersPercent, more);
  machine.figures = { ...idle, packs: 1 };
  await clock.advance(600_000);
  await end();
  expect(announced.at(-1)).toEqual({ percent: 100, weightShare: 1 });
  expect(new Set(announced.map(({ weightShare }) => weightShare))).toEqual(new Set([1]));
});

test("a node that starts or drains gives nothing away, and one that drains announces nothing", async () => {
  const { clock, status, announced, machine, end } = watched();
  status.state = "warming";
  machine.figures = { ...idle, processor: 1 };
  await clock.advance(300_000);
  expect(announced.at(-1)).toEqual({ percent: 100, weightShare: 1 });
  const count = announced.length;
  status.state = "draining";
  machine.figures = idle;
  await clock.advance(300_000);
  await end();
  expect(announced).toHaveLength(count);
});

test("small changes of the load are not announced", async () => {
  const { clock, announced, machine, end } = watched();
  machine.figures = { ...idle, processor: 0.5 };
  await clock.advance(300_000);
  const count = announced.length;
  for (const processor of [0.44, 0.56, 0.52, 0.48]) {
    machine.figures = { ...idle, processor };
    await clock.advance(60_000);
  }
  await end();
  expect(announced.at(-1)?.percent).toBe(50);
  expect(announced).toHaveLength(count);
});
