/** Environment variables that make a Node process believe that it is `nowMs` now. Its clock keeps running from there. */
export function shiftedClock(nowMs: number): Record<string, string> {
  const source = `
    const offsetMs = ${nowMs - Date.now()};
    const realNow = Date.now;
    globalThis.Date = new Proxy(Date, {
      construct: (Real, args, target) => Reflect.construct(Real, args.length > 0 ? args : [realNow() + offsetMs], target),
    });
    Date.now = () => realNow() + offsetMs;`;
  return { NODE_OPTIONS: `--import=data:text/javascript;base64,${Buffer.from(source).toString("base64")}` };
}
