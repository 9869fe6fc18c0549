import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { GitalyClient } from "../../src/client/index.ts";
import { TempRepo } from "../support/git/temp-repo.ts";
import { crawl } from "../support/http/crawl.ts";
import { ask } from "../support/http/http-ask.ts";
import { nginxMissing, startNginx } from "../support/http/nginx.ts";
import { startPagesNode } from "../support/http/pages-node.ts";
import { listenHttp } from "../support/http/stub-http.ts";
import { GitLfsUser, gitLfsMissing } from "../support/lfs/git-lfs.ts";
import { reservePort } from "../support/network/reserved-port.ts";
import { startGuardedNodes } from "../support/policy/guarded-nodes.ts";
import { PeerHome } from "../support/project/peer-home.ts";
import { peerSuite } from "../support/project/peer-suite.ts";

const { missing, required } = peerSuite("behind-nginx", nginxMissing() ?? gitLfsMissing());

/** Nodes behind nginx. The repository `path` exists and is empty. */
interface Backend extends AsyncDisposable {
  /** HOST:PORT of the node that nginx calls. In a cluster, another node owns the repository. */
  readonly http: string;
  readonly path: string;
}

async function standalone(env: Record<string, string>): Promise<Backend> {
  const node = await startPagesNode("plain disk", env);
  await using client = new GitalyClient({ addresses: [node.addresses.grpc] });
  await client.repository.createRepository({ repository: { storageName: "default", relativePath: "app.git" } });
  return { ...node, http: node.addresses.http, path: "app.git" };
}

async function cluster(env: Record<string, string>): Promise<Backend> {
  const nodes = await startGuardedNodes(async () => ({ ...env, GITALY_AUTH_TOKEN: "shared-secret", GITALY_HTTP_AUTH: "none" }));
  const [entry, owner] = nodes.members;
  return { ...nodes, http: entry.server.info.http, path: await nodes.create(owner) };
}

/** Nginx connects from this address, so that nodes can tell it from its clients. */
const proxyAddress = "127.0.0.2";
const trusting = () => ({ GITALY_HTTP_TRUSTED_PROXIES: proxyAddress });
const advertising = (base: string) => ({ GITALY_ADVERTISE_HTTP: base });
const example = async (http: string) =>
  (await readFile(join(packageRoot, "docs", "deploy", "nginx-git.conf"), "utf8"))
    .replace("https://10.0.0.1:8443", `http://${http}`)
    .replace(/^ *proxy_ssl_.*\n/gm, "");
const withoutPort = async (http: string) => `location /git/ { proxy_pass http://${http}/; proxy_set_header Host $host; }`;
const bare = async (http: string) => `location /git/ { proxy_pass http://${http}/; }`;

describe.skipIf(missing !== undefined && !required).each([
  { name: "a cluster that trusts the documented configuration", start: cluster, env: trusting, location: example, client: "127.0.0.1" },
  { name: "a standalone node that trusts it", start: standalone, env: trusting, location: example, client: "127.0.0.1" },
  { name: "a cluster with advertise_http and `Host $host`", start: cluster, env: advertising, location: withoutPort, client: proxyAddress },
  {
    name: "a standalone node with advertise_http and no headers",
    start: standalone,
    env: advertising,
    location: bare,
    client: proxyAddress,
  },
])("$name, below a sub-path", ({ start, env, location, client }) => {
  const opened: AsyncDisposable[] = [];
  const open = async <T extends AsyncDisposable>(opening: Promise<T>) => (opened[opened.length] = await opening);
  const hookAddresses: unknown[] = [];
  const content = Buffer.from("an LFS object");
  let port: number;
  let base: string;
  let url: string;
  let backend: Backend;
  let work: TempRepo;
  let user: GitLfsUser;

  beforeAll(async () => {
    port = await reservePort();
    base = `http://127.0.0.1:${port}/git`;
    work = await open(TempRepo.create({ init: false }));
    const hook = await open(
      listenHttp((request, response) => {
        void json(request).then((payload) => {
          hookAddresses.push((payload as { readonly address: unknown }).address);
          response.end(JSON.stringify({ version: 1, result: "allow" }));
        });
      }),
    );
    backend = await open(start({ ...env(base), GITALY_AUDIT_FILE: join(work.dir, "audit.log"), GITALY_HOOKS_PRE_RECEIVE_URL: hook.url }));
    await startNginx(await open(PeerHome.open()), new Map([[port, `proxy_bind ${proxyAddress};\n${await location(backend.http)}`]]));
    url = `${base}/${backend.path}`;
    user = new GitLfsUser(join(work.dir, "home"), "ada");
    const dir = join(work.dir, "work");
    await user.init(dir, url);
    await user.commit(dir, "large.bin", content);
    await user.git(dir, "-c", "http.extraHeader=X-Forwarded-For: 192.0.2.1", "push", "-q", "origin", "main", "main:other");
  });
  afterAll(async () => {
    for (const resource of opened.reverse()) await resource[Symbol.asyncDispose]();
  });

  test("git and git-lfs clone from the URL that the page shows", async () => {
    expect(await (await fetch(url)).text()).toContain(`git clone ${url}<`);
    await user.git(work.dir, "clone", "-q", url, "clone");
    expect(await readFile(join(work.dir, "clone", "large.bin"))).toEqual(content);
  });

  test("every link and redirect stays on the public URL", async () => {
    const entry = start === standalone ? "/" : `/${backend.path}`;
    const { pages, problems } = await crawl(base, `${base}${entry}`, (page) => /\/-\/(?:cluster|owners)$|\/other\b/.test(page));
    expect(problems).toEqual([]);
    expect([...pages.keys()]).toContainEqual(expect.stringMatching(/\/git\/-\/assets\/.*\.css$/));
    expect([...pages.values()]).toContain(content.toString());
    for (const path of [`${backend.path}/-/blob/main`, `${backend.path}/-/compare?from=main&to=other`]) {
      expect(await fetch(`${base}/${path}`)).toMatchObject({ status: 200, redirected: true, url: expect.stringContaining(`${base}/`) });
    }
    expect(await (await fetch(`${base}/missing.git`)).text()).toContain('href="/git/-/cluster"');
    expect(await (await fetch(`${url}?go-get=1`)).text()).toContain(` git ${url}"`);
  });

  test("so do the URLs of the JSON API", async () => {
    const api = `/git/${backend.path}/-/api`;
    expect((await fetch(`${url}/-/api/branches?limit=1`)).headers.get("link")).toContain(`<${api}/branches?`);
    expect(await (await fetch(`${url}/-/api/openapi.json`)).json()).toMatchObject({ servers: [{ url: api }] });
    const headers = { "content-type": "application/json" };
    const created = await ask(port, `${api}/tags`, { headers, body: JSON.stringify({ name: "v1", target: "main" }) });
    expect(created).toMatchObject({ status: 201, headers: { location: `${api}/tags/v1` } });
  });

  if (location === example)
    test("an encoded slash still ends a revision", async () => {
      const headers = { "content-type": "application/json" };
      const api = `/git/${backend.path}/-/api`;
      await ask(port, `${api}/branches`, { headers, body: JSON.stringify({ name: "fix/a", target: "main" }) });
      await ask(port, `${api}/tags`, { headers, body: JSON.stringify({ name: "fix/a/large.bin", target: "main" }) });
      expect(await (await fetch(`${url}/-/api/raw/fix%2Fa/large.bin`)).text()).toContain("oid sha256:");
    });

  test("a browser's form creates a repository, and another site's does not", async () => {
    const form = await ask(port, "/git/-/new");
    const [cookie = "", cookiePath] = String(form.headers["set-cookie"]).split("; ");
    expect(cookiePath).toBe("Path=/git/");
    expect(form.body).toContain('action="/git/-/create"');
    const create = (origin: string) =>
      ask(port, "/git/-/create", { headers: { cookie, origin }, body: `path=new.git&token=${cookie.split("=")[1]}` });
    expect(await create("http://other.example")).toMatchObject({ status: 403 });
    expect(await create(new URL(base).origin)).toMatchObject({ status: 201, body: expect.stringContaining(`git clone ${base}/new.git`) });
  });

  test("hooks and the audit log get the address of a trusted proxy's client, and never one that the client claims", async () => {
    expect(new Set(hookAddresses)).toEqual(new Set([client]));
    const lines = (await readFile(join(work.dir, "audit.log"), "utf8")).trim().split("\n");
    const overHttp = lines.map((line) => JSON.parse(line)).filter(({ protocol }) => protocol === "http");
    expect(new Set(overHttp.map(({ address }) => address))).toEqual(new Set([client]));
  });
});
