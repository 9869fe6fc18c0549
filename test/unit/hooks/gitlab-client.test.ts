import { expect, test } from "vitest";
import { neverAborted, systemClock, unknownCaller } from "../../../src/base/index.ts";
import { GitlabClient, type GitlabOptions, gitlabRequest } from "../../../src/hooks/gitlab-client.ts";
import type { HttpPost } from "../../../src/policy/auth/index.ts";

const options: GitlabOptions = {
  ...{ url: "http://h", relativeUrlRoot: "", secret: "s", readTimeoutMs: 1000 },
  ...{ user: undefined, password: undefined, ca: undefined },
};

async function sent(change: Partial<GitlabOptions>): Promise<{ url: string; headers: Record<string, string>; route: unknown }> {
  const requests: Parameters<HttpPost>[] = [];
  const post: HttpPost = async (...request) => {
    requests.push(request);
    return { status: 200, body: "{}" };
  };
  await new GitlabClient({ ...options, ...change }, { post, clock: systemClock }).request("/allowed", {}, unknownCaller, neverAborted);
  const [url, , headers, , route] = requests[0] as Parameters<HttpPost>;
  return { url, headers, route };
}

test("the internal API lies below the URL, or below the root on a socket", async () => {
  expect(await sent({ url: "https://h:1/git/", relativeUrlRoot: "/x" })).toMatchObject({
    url: "https://h:1/git/api/v4/internal/allowed",
    route: {},
  });
  const socket = "http+unix://%2Fvar%2Fopt%2Fgitlab.socket";
  expect(await sent({ url: socket })).toMatchObject({
    url: "http://unix/api/v4/internal/allowed",
    route: { socketPath: "/var/opt/gitlab.socket" },
  });
  expect((await sent({ url: socket, relativeUrlRoot: "/git/" })).url).toBe("http://unix/git/api/v4/internal/allowed");
});

test("the user and the query of the URL are sent with every request", async () => {
  expect((await sent({ url: "https://u:p@h/git/?token=a/" })).url).toBe("https://u:p@h/git/api/v4/internal/allowed?token=a/");
  expect(gitlabRequest({ ...options, url: "http://h?token=a" }, "/lfs?oid=1", 0).url).toBe("http://h/api/v4/internal/lfs?oid=1&token=a");
});

test("a proxy gets its user, and GitLab's certificate is checked with the given ones", async () => {
  expect((await sent({})).headers["Authorization"]).toBeUndefined();
  const { headers, route } = await sent({ user: "u", password: "p", ca: "PEM" });
  expect([headers["Authorization"], route]).toEqual([`Basic ${Buffer.from("u:p").toString("base64")}`, { ca: "PEM" }]);
});

test.each([
  [401, { message: "401 Unauthorized" }, ["s", "second"]],
  [401, { status: false, message: "You are not allowed to push" }, ["s"]],
  [500, {}, ["s"]],
  [200, {}, ["s"]],
])("after %i %j, the secrets that GitLab has seen are %j", async (status, body, secrets) => {
  const header = "Gitlab-Shell-Api-Request";
  const tokens: unknown[] = [];
  const post: HttpPost = async (_url, _body, headers) => {
    tokens.push(headers[header]);
    return tokens.length === 1 ? { status, body: JSON.stringify(body) } : { status: 200, body: "{}" };
  };
  const client = new GitlabClient({ ...options, secondSecret: "second" }, { post, clock: { ...systemClock, now: () => 0 } });
  expect((await client.request("/allowed", {}, unknownCaller, neverAborted)).status).toBe(secrets.length === 1 ? status : 200);
  expect(tokens).toEqual(secrets.map((secret) => gitlabRequest({ ...options, secret }, "", 0).headers[header]));
});
