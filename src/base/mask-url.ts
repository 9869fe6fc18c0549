const mask = "***";
/** Chat and deployment services put their secret into the path: a UUID, or a long run of random letters and digits. */
const randomSegment = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|(?=[a-z]*[A-Z\d])[A-Za-z\d]{16}/;

/** A webhook's URL for display. Any part of its user information or query may be a secret, and so may a random segment of its path. */
export function maskWebhookUrl(url: string): string {
  const [, scheme = "", authority = "", path = "", query] = /^([^/]*\/\/)?([^/?]*)([^?]*)(?:\?(.*))?$/s.exec(url) ?? [];
  const segments = path.split("/").map((segment) => (randomSegment.test(segment) ? mask : segment));
  const parameters = query?.split("&").map((parameter) => parameter && `${/^[\w.-]+=(?=[^=])/.exec(parameter)?.[0] ?? ""}${mask}`);
  return `${scheme}${authority.replace(/^.*@/s, `${mask}@`)}${segments.join("/")}${parameters ? `?${parameters.join("&")}` : ""}`;
}
