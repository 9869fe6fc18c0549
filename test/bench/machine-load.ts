const maxLoad = 2;

/** The warning for a load average of the last minute that makes timings unreliable. Undefined on a quiet machine. */
export function loadWarning(load: number, when: "before" | "after"): string | undefined {
  if (load <= maxLoad) return undefined;
  const own = when === "after" ? ", its own share included" : "";
  return `warning: the load average ${when} the run is ${load.toFixed(2)}${own}. Above ${maxLoad}, wall times and their ratios are unreliable.`;
}
