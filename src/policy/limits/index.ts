export { type AcquirePermit, CallLimits, type CallLimitsOptions, noCallLimits } from "./call-limits.ts";
