import type { Child } from "hono/jsx";

const relative = new Intl.RelativeTimeFormat("en", { numeric: "auto" });
const units = [
  ["year", 31_557_600],
  ["month", 2_629_800],
  ["week", 604_800],
  ["day", 86_400],
  ["hour", 3600],
  ["minute", 60],
] as const;
/** The limit of JavaScript's `Date`. */
const maxSeconds = 8_640_000_000_000;

interface RelativeTimeProps {
  /** Unix time in seconds, as in a commit: any number, or none. */
  readonly seconds: number | undefined;
  /** For example "+0900". Default: UTC. */
  readonly timezone?: string;
  readonly nowMs: number;
}

/** A relative time, for example "2 days ago", with the full date as a tooltip. */
export function RelativeTime({ seconds, timezone = "", nowMs }: RelativeTimeProps): Child {
  if (seconds === undefined || !(Math.abs(seconds) < maxSeconds)) return <span>no date</span>;
  const deltaSeconds = seconds - nowMs / 1000;
  const [unit, length] = units.find(([, unitSeconds]) => Math.abs(deltaSeconds) >= unitSeconds) ?? ["minute", 60];
  return (
    <time datetime={new Date(seconds * 1000).toISOString()} title={formatDate(seconds, timezone)}>
      {Math.abs(deltaSeconds) < 60 ? "just now" : relative.format(Math.trunc(deltaSeconds / length), unit)}
    </time>
  );
}

/** The date and time in the given UTC offset. */
function formatDate(seconds: number, timezone: string): string {
  const [, sign = "+", hours = "00", minutes = "00"] = /^([+-])(\d\d)(\d\d)$/.exec(timezone) ?? [];
  const offset = Number(`${sign}1`) * (Number(hours) * 3600 + Number(minutes) * 60);
  const local = new Date(Math.max(-maxSeconds, Math.min(seconds + offset, maxSeconds)) * 1000).toISOString();
  return `${local.replace(/\..*/, "").replace("T", " ")} ${sign}${hours}${minutes}`;
}
