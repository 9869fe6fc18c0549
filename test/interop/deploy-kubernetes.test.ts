import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { loadConfig } from "../../src/config/index.ts";
import { KubernetesApi, type KubernetesObject, kubernetesMissing } from "../support/cluster/kubernetes-api.ts";
import { configInput } from "../support/config/config-input.ts";
import { peerSuite } from "../support/project/peer-suite.ts";

const { missing, required } = peerSuite("deploy-kubernetes", kubernetesMissing());

interface Container {
  readonly args: readonly string[];
  readonly env: readonly { readonly name: string }[];
  readonly ports: readonly { readonly name: string; readonly containerPort: number }[];
  readonly readinessProbe: { readonly httpGet: { readonly path: string; readonly port: string } };
}

interface StatefulSet extends KubernetesObject {
  readonly spec: {
    readonly serviceName: string;
    readonly podManagementPolicy: string;
    readonly template: {
      readonly metadata: { readonly labels: Readonly<Record<string, string>> };
      readonly spec: {
        readonly terminationGracePeriodSeconds: number;
        readonly enableServiceLinks: boolean;
        readonly containers: readonly [Container];
      };
    };
  };
}

const manifests = async (name: string) => (await readFile(join(packageRoot, "docs", "deploy", "kubernetes", name), "utf8")).split(/^---$/m);

describe.skipIf(missing !== undefined && !required)("the manifests in docs/deploy/kubernetes", () => {
  let api: KubernetesApi;
  const objects = new Map<string, KubernetesObject>();
  beforeAll(async () => {
    api = await KubernetesApi.start();
    for (const yaml of [...(await manifests("gitaly.yaml")), ...(await manifests("autoscaler.yaml"))]) {
      const object = await api.check(yaml);
      objects.set(`${object.kind} ${object.metadata.name}`, object);
    }
    return () => api[Symbol.asyncDispose]();
  }, 120_000);

  test("are what Kubernetes' API server accepts, and a misspelled field is not", async () => {
    expect([...objects.keys()]).toEqual([
      "ConfigMap gitaly",
      "Service gitaly-nodes",
      "Service gitaly",
      "StatefulSet gitaly",
      "PodDisruptionBudget gitaly",
      "HorizontalPodAutoscaler gitaly",
    ]);
    const [first = ""] = await manifests("autoscaler.yaml");
    await expect(api.check(first.replace("maxReplicas", "maxReplica"))).rejects.toThrow(/maxReplica/);
  });

  test("lead to a configuration that a node accepts, and that fits the pods and services", () => {
    const { data } = objects.get("ConfigMap gitaly") as KubernetesObject & { readonly data: Readonly<Record<string, string>> };
    const { spec } = objects.get("StatefulSet gitaly") as StatefulSet;
    const { containers, terminationGracePeriodSeconds, enableServiceLinks } = spec.template.spec;
    const [{ args, env, ports, readinessProbe }] = containers;
    expect(args).toEqual(["serve", "--config", "/etc/gitaly/gitaly.toml"]);
    // What README.md has people put into the secret.
    const secret = { GITALY_AUTH_TOKEN: "t".repeat(44), GITALY_CLUSTER_ENCRYPTION_KEYS: Buffer.alloc(32).toString("base64") };
    const given = Object.fromEntries(env.map(({ name }, i) => [name, `10.0.0.${i + 1}`]));
    const config = loadConfig(configInput({ toml: data["gitaly.toml"] ?? "", env: { ...secret, ...given } }));

    expect(enableServiceLinks).toBe(false);
    expect(spec.podManagementPolicy).toBe("Parallel");
    expect(config).toMatchObject({ git: { maxChildren: 24, maxProcessBytes: 2 ** 30 }, storage: { compactions: 1 } });
    expect(terminationGracePeriodSeconds * 1000).toBeGreaterThan(config.drainLingerMs + config.gracefulRestartTimeoutMs);
    const portOf = (name: string) => ports.find((port) => port.name === name)?.containerPort;
    expect([portOf("grpc"), portOf("http"), portOf("gossip")]).toEqual([config.grpc?.port, config.http.port, config.gossip.port]);
    expect(readinessProbe.httpGet).toMatchObject({ path: "/-/ready", port: "http" });
    expect(config.joinAddrs).toMatchObject([{ host: spec.serviceName, port: config.grpc?.port }]);
    for (const name of ["Service gitaly", "Service gitaly-nodes"]) {
      expect(objects.get(name)).toMatchObject({ spec: { selector: spec.template.metadata.labels } });
    }
  });

  test("scale on a metric that nodes have", async () => {
    const { spec } = objects.get("HorizontalPodAutoscaler gitaly") as KubernetesObject & {
      readonly spec: { readonly metrics: readonly { readonly pods: { readonly metric: { readonly name: string } } }[] };
    };
    const known = await readFile(join(packageRoot, "docs", "reference", "metrics.md"), "utf8");
    for (const { pods } of spec.metrics) expect(known).toContain(`| \`${pods.metric.name}\` | gauge |`);
  });
});
