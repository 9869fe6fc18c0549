import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { request } from "node:https";
import { join } from "node:path";
import { packageRoot } from "../../../src/base/index.ts";
import { until } from "../base/until.ts";
import { reservePort } from "../network/reserved-port.ts";
import { PeerHome, programsMissing } from "../project/peer-home.ts";

const program = join(packageRoot, "node_modules", ".cache", "gitaly-gossip", "kubernetes", "bin", "kube-apiserver");

/** Why Kubernetes' API server cannot run on this machine; undefined if it can. */
export function kubernetesMissing(): string | undefined {
  return existsSync(program) ? programsMissing(["etcd", "openssl"]) : "not installed: kube-apiserver (.ci/kubernetes-api installs it)";
}

/** An object that the server has accepted, with its defaults. */
export interface KubernetesObject {
  readonly kind: string;
  readonly metadata: { readonly name: string };
  // The test reads many kinds.
  readonly [field: string]: unknown;
}

const collections: Readonly<Record<string, string>> = {
  ConfigMap: "/api/v1/namespaces/default/configmaps",
  Service: "/api/v1/namespaces/default/services",
  StatefulSet: "/apis/apps/v1/namespaces/default/statefulsets",
  PodDisruptionBudget: "/apis/policy/v1/namespaces/default/poddisruptionbudgets",
  HorizontalPodAutoscaler: "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers",
};

/** The API server of a Kubernetes without nodes. */
export class KubernetesApi implements AsyncDisposable {
  readonly #home: PeerHome;
  readonly #port: number;

  private constructor(home: PeerHome, port: number) {
    this.#home = home;
    this.#port = port;
  }

  static async start(): Promise<KubernetesApi> {
    const home = await PeerHome.open();
    try {
      const [port, storePort, peerPort] = [await reservePort(), await reservePort(), await reservePort()];
      const store = `http://127.0.0.1:${storePort}`;
      const listen = [
        "--listen-client-urls",
        store,
        "--advertise-client-urls",
        store,
        "--listen-peer-urls",
        `http://127.0.0.1:${peerPort}`,
      ];
      home.spawn("etcd", ["--data-dir", join(home.dir, "etcd"), ...listen, "--unsafe-no-fsync"]);
      const key = join(home.dir, "accounts.key");
      await home.run("openssl", ["genrsa", "-out", key, "2048"]);
      const tokens = await home.write("tokens.csv", 'test,admin,1,"system:masters"\n');
      const server = home.spawn(program, [
        ...[`--etcd-servers=${store}`, "--bind-address=127.0.0.1", `--secure-port=${port}`, `--cert-dir=${home.makeDir("certificates")}`],
        ...["--service-account-issuer=https://test", `--service-account-key-file=${key}`, `--service-account-signing-key-file=${key}`],
        ...[`--token-auth-file=${tokens}`, "--authorization-mode=RBAC", "--service-cluster-ip-range=10.0.0.0/24"],
      ]);
      const api = new KubernetesApi(home, port);
      await until(
        "the API server is ready",
        async () => {
          if (server.child.exitCode !== null) throw new Error(server.output);
          const answer = await api.#ask("GET", "/api/v1/namespaces/default").catch(() => undefined);
          return answer?.status === 200;
        },
        90_000,
      );
      return api;
    } catch (error) {
      await home[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** Has the server check an object as `kubectl apply` would, without keeping it. Rejects with the server's complaint. */
  async check(yaml: string): Promise<KubernetesObject> {
    const kind = /^kind: (\w+)$/m.exec(yaml)?.[1] ?? "";
    const { status, body } = await this.#ask("POST", `${collections[kind]}?dryRun=All&fieldValidation=Strict`, yaml);
    const answer = JSON.parse(body) as KubernetesObject & { readonly message?: string };
    if (status !== 201) throw new Error(answer.message);
    return answer;
  }

  async #ask(method: string, path: string, yaml = ""): Promise<{ readonly status: number | undefined; readonly body: string }> {
    const ca = await readFile(join(this.#home.dir, "certificates", "apiserver.crt"));
    return await new Promise((resolve, reject) => {
      const headers = { Authorization: "Bearer test", "Content-Type": "application/yaml", Accept: "application/json" };
      const options = {
        host: "127.0.0.1",
        port: this.#port,
        path,
        method,
        headers,
        ca,
        servername: "localhost",
        checkServerIdentity: () => undefined,
      };
      const asked = request(options, (response) => {
        let body = "";
        response.on("data", (chunk: Buffer) => {
          body += chunk.toString();
        });
        response.on("end", () => resolve({ status: response.statusCode, body }));
      });
      asked.on("error", reject);
      asked.end(yaml);
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#home[Symbol.asyncDispose]();
  }
}
