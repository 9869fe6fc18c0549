export { PeriodicTask, type TaskDeps } from "./periodic-task.ts";
export { type MonitorDeps, TaskMonitor } from "./task-monitor.ts";
export { TaskTracker } from "./task-tracker.ts";
