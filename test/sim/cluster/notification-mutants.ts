import { edit, type Mutant } from "../storage/mutants.ts";

const outbox = "../repository/clustered/attachments/stored-outbox.ts";
const late = /the hooks were not notified of .* within 15000 ms/;

/** The notification of hooks, each time with one of its rules left out. */
export const notificationMutants: readonly Mutant[] = [
  {
    title: "a push has no entry in the hooks' outbox",
    theme: "departures",
    seed: 5,
    shows: late,
    edits: [edit("../hooks/push-hooks.ts", "await repositories.outbox.put(entry, signal);", "")],
  },
  {
    title: "the outbox is not read when a node goes",
    theme: "departures",
    seed: 8,
    shows: late,
    edits: [edit("../cluster/membership/live-nodes.ts", "return views.onChange(() => {", "return views.onChange(() => { return;")],
  },
  {
    title: "the inference ends at the first ref that has its new value",
    theme: "upgrades",
    seed: 12,
    shows: /the hooks were not notified of .*topic.* at all/,
    edits: [edit(outbox, "inferred.size < commands.length", "inferred.size === 0")],
  },
  {
    title: "records do not list the entries that they commit",
    theme: "pushes",
    seed: 1,
    shows: /the hooks were notified of .*, which did not happen/,
    edits: [edit("records/generation-codec.ts", "writableFormat >= formatOf.outbox", "false")],
  },
  {
    title: "a batch follows an alias that its hooks have not seen",
    theme: "departures",
    seed: 1,
    shows: /the hooks were not notified of .*-target/,
    edits: [edit("../repository/clustered/write/publish-request.ts", "keepsTargets: outboxes.length > 0", "keepsTargets: false")],
  },
];
