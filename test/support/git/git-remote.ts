import { request as httpRequest } from "node:http";
import { dirname, join } from "node:path";
import type { GitalyCaller, RepositoryMessage } from "../grpc/gitaly-scene.ts";
import { listenHttp } from "../http/stub-http.ts";
import { startHttpBackend } from "./http-backend.ts";
import { TempRepo } from "./temp-repo.ts";

/**
 * Stock git's HTTP server on loopback with one work tree as its repository. It records each `Authorization` header, and redirects
 * `/moved/PATH` to `/PATH`.
 */
export async function startRemote(objectFormat: "sha1" | "sha256" = "sha1") {
  const work = await TempRepo.create({ objectFormat });
  await work.git("config", "receive.denyCurrentBranch", "ignore");
  const backend = await startHttpBackend(dirname(join(work.dir, ".git")));
  const authorizations = new Set<string | undefined>();
  const front = await listenHttp((request, response) => {
    const { url = "", method, headers } = request;
    authorizations.add(headers.authorization);
    if (url.startsWith("/moved/")) return void response.writeHead(302, { location: url.slice("/moved".length) }).end();
    const forwarded = httpRequest(backend.url + url, { method, headers }, (reply) =>
      reply.pipe(response.writeHead(reply.statusCode ?? 500, reply.headers)),
    );
    request.pipe(forwarded.on("error", () => response.destroy()));
  });
  return {
    work,
    authorizations,
    origin: front.url,
    url: `${front.url}/.git`,
    /** Leads to the server only with the resolved address 127.0.0.1. */
    unresolvableUrl: `${front.url.replace("127.0.0.1", "remote.invalid")}/.git`,
    refs: () => refsOf(work),
    [Symbol.asyncDispose]: async () => {
      for (const part of [front, backend, work]) await part[Symbol.asyncDispose]();
    },
  };
}

/** The object ids of a work tree's refs, by name. */
export async function refsOf(work: TempRepo): Promise<Record<string, string>> {
  const lines = (await work.git("for-each-ref", "--format=%(refname) %(objectname)")).split("\n").filter(Boolean);
  return Object.fromEntries(lines.map((line) => line.split(" ")));
}

/** The same for a repository of a node. */
export async function refsOn(node: GitalyCaller, repository: RepositoryMessage): Promise<Record<string, string>> {
  const responses = await node.messages("gitaly.RefService/ListRefs", { repository, patterns: [Buffer.from("refs/")] });
  return Object.fromEntries(responses.flatMap(({ references }) => references).map(({ name, target }) => [String(name), target]));
}
