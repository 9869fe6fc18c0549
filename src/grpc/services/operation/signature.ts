import { type Clock, CodedError } from "../../../base/index.ts";
import type { Signature } from "../../../operations/write/index.ts";
import type { User__Output } from "../../../proto/gen/gitaly/User.ts";
import type { Timestamp__Output } from "../../../proto/gen/google/protobuf/Timestamp.ts";

/** The largest time that a `Date` can represent, in seconds. */
const maxSeconds = 8.64e12;

/** The user's signature, dated in the user's time zone. Errors: `invalid_argument` for an unknown time zone. */
export function signatureOf(user: User__Output, timestamp: Timestamp__Output | null, clock: Clock): Signature {
  const seconds = timestamp ? Number(timestamp.seconds) : Math.floor(clock.now() / 1000);
  if (!(Math.abs(seconds) <= maxSeconds)) throw new CodedError("invalid_argument", "the timestamp is out of range");
  const sanitize = (text: Buffer) => text.toString("latin1").replaceAll(/[\n<>]/g, "");
  return { name: sanitize(user.name), email: sanitize(user.email), date: `${seconds} ${utcOffset(user.timezone || "UTC", seconds)}` };
}

/** A time zone's UTC offset at a given time, for example `+0800`. */
function utcOffset(timeZone: string, seconds: number): string {
  let name: string | undefined;
  try {
    // `Intl` also accepts offsets, which are not zone names.
    if (!/^[+-]/.test(timeZone)) {
      const format = new Intl.DateTimeFormat("en", { timeZone, timeZoneName: "longOffset" });
      name = format.formatToParts(seconds * 1000).find(({ type }) => type === "timeZoneName")?.value;
    }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  if (name === undefined) throw new CodedError("invalid_argument", `unknown time zone ${timeZone}`);
  const [, sign = "+", hours = "00", minutes = "00"] = /([+-])(\d\d):(\d\d)/.exec(name) ?? [];
  return sign + hours + minutes;
}
