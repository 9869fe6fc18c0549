export { CallLimits, type CallLimitsOptions, noCallLimits } from "./call-limits.ts";
