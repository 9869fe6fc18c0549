import { expect, test } from "vitest";
import { remoteAddress } from "../../../../src/git/remote/remote-address.ts";

test.each([
  ...["/srv/a.git", "./a.git", "a.git", "file:///srv/a.git", "ext::true", "fd::3", "ftp://host.test/a", "constructor://host.test/a"],
  ...["-oOption=1:a", "host.test:-a", "ssh://-oOption=1/a", "ssh://-user@host.test/a", "http://host.test/a\nb", "http://"],
])("%j is refused", (url) => {
  expect(() => remoteAddress({ url })).toThrow(expect.objectContaining({ code: "invalid_argument" }));
});

test("a header cannot bring further headers", () => {
  expect(() => remoteAddress({ url: "http://host.test/a", authorization: "a\r\nb: c" })).toThrow("malformed");
});

test.each([
  ["https://ann:pass@host.test/a", "https://host.test/a", "host.test:443:[2001:db8::1]", undefined],
  ["git://ann:pass@host.test/a", "git://[2001:db8::1]/a", expect.anything(), undefined],
  ["ssh://ann:pass@host.test:2222/a", "ssh://ann@host.test:2222/a", undefined, ["HostName=2001:db8::1", "HostKeyAlias=[host.test]:2222"]],
  ["ann@host.test:a", "ann@host.test:a", undefined, ["HostName=2001:db8::1", "HostKeyAlias=host.test"]],
])("%s goes to the resolved address, without a password in the URL", (url, plainUrl, resolve, options) => {
  const { config, sshOptions } = remoteAddress({ url, resolvedAddress: "2001:db8::1" });
  expect([config["remote.origin.url"], config["http.curloptResolve"], sshOptions]).toEqual([plainUrl, resolve, options]);
});
