import { type HistoryJob, runHistoryJob } from "./history-job.ts";

// Runs what its parent sends, one after the other, until the parent disconnects.
process.on("message", (job: HistoryJob) => {
  void runHistoryJob(job).then((result) => process.send?.(result));
});
// After a dynamic import, the TypeScript loader can keep the process alive.
process.on("disconnect", () => process.exit());
