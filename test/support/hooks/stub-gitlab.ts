import { createHmac } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { readAll } from "../base/read-all.ts";
import { listenHttp } from "../http/stub-http.ts";

/** A call of GitLab's internal API. */
interface GitlabCall {
  readonly path: string;
  readonly body: Readonly<Record<string, unknown>>;
}

/** An HTTP server that speaks the part of GitLab's internal API that Gitaly calls. It lets in only those who know the secret. */
export async function startGitlab(secret: string) {
  const calls: GitlabCall[] = [];
  const gitlab = {
    calls,
    /** The request headers of the last call, by path. */
    headers: {} as Record<string, IncomingMessage["headers"]>,
    /** What it answers, by path. */
    answers: {} as Record<string, { readonly status?: number; readonly body: object }>,
    /** How it sends large files, by project and SHA-256 with a space between them. */
    largeFiles: new Map<string, (response: ServerResponse) => void>(),
    /** What it does before it answers. */
    beforeAnswer: async (_call: GitlabCall): Promise<void> => {},
  };
  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const path = (request.url ?? "").replace(/^\/gitlab\/api\/v4\/internal/, "");
    const text = Buffer.concat(await readAll<Buffer>(request)).toString();
    const send = (status: number, json: object) =>
      response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(json));
    if (!isAdmitted(String(request.headers["gitlab-shell-api-request"]), secret)) {
      send(401, { message: "401 Unauthorized" });
      return;
    }
    if (request.method === "GET" && path.startsWith("/lfs?")) {
      const query = new URL(path, server.url).searchParams;
      const sendFile = gitlab.largeFiles.get(`${query.get("gl_repository")} ${query.get("oid")}`);
      if (sendFile) sendFile(response);
      else send(404, { message: "404 Not found" });
      return;
    }
    const body = JSON.parse(text);
    calls.push({ path, body });
    gitlab.headers[path] = request.headers;
    await gitlab.beforeAnswer({ path, body });
    const answer = gitlab.answers[path];
    send(answer?.status ?? (answer ? 200 : 404), answer?.body ?? { message: "404 Not found" });
  };
  const server = await listenHttp((request, response) => void serve(request, response));
  return Object.assign(gitlab, { url: `${server.url}/gitlab`, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() });
}

/** A GitLab that allows every push. */
export async function startPermissiveGitlab(secret: string): ReturnType<typeof startGitlab> {
  const gitlab = await startGitlab(secret);
  gitlab.answers["/allowed"] = { body: { status: true } };
  gitlab.answers["/pre_receive"] = { body: { reference_counter_increased: true } };
  gitlab.answers["/post_receive"] = { body: { reference_counter_decreased: true } };
  return gitlab;
}

function isAdmitted(token: string, secret: string): boolean {
  const [head = "", claims = "", signature = ""] = token.split(".");
  const read = (part: string) => JSON.parse(Buffer.from(part, "base64url").toString()) as Record<string, unknown>;
  const right = createHmac("sha256", secret).update(`${head}.${claims}`).digest("base64url");
  const { iss, iat, exp } = read(claims);
  const now = Date.now() / 1000;
  return signature === right && read(head)["alg"] === "HS256" && iss === "gitlab-shell" && Number(iat) <= now && Number(exp) > now;
}
