const mask = "***";
/** Chat and deployment services put their secret into the path. Of long segments, only lowercase words count as harmless. */
const randomSegment = /^(?=.*[A-Z\d]).{16}|[a-z]{16}/;

/** A webhook's URL for display. Any part of its user information or query may be a secret, and so may a random segment of its path. */
export function maskWebhookUrl(url: string): string {
  const [, scheme = "", authority = "", path = "", query] = /^([^/]*\/\/)?([^/?]*)([^?]*)(?:\?(.*))?$/s.exec(url) ?? [];
  const segments = path.split("/").map((segment) => (randomSegment.test(segment) ? mask : segment));
  const parameters = query?.split("&").map((parameter) => parameter && `${/^[\w.-]+=(?=[^=])/.exec(parameter)?.[0] ?? ""}${mask}`);
  return `${scheme}${authority.replace(/^.*@/s, `${mask}@`)}${segments.join("/")}${parameters ? `?${parameters.join("&")}` : ""}`;
}
