// The import rules, as an allow-list: a part may import only the parts named for it, and of another part only its index.ts.
const base = ["base"];
const common = ["base", "observability", "tasks"];
const allowed = {
  base: [],
  proto: base,
  observability: base,
  tasks: [...base, "observability"],
  ring: base,
  refs: base,
  db: common,
  "policy/auth": [...common, "network"],
  "policy/audit": common,
  "policy/limits": common,
  network: common,
  "policy/admission": [...common, "policy/auth", "policy/audit", "policy/limits"],
  "http/site": [...common, "policy/admission"],
  gossip: [...common, "proto"],
  client: [...common, "policy/auth", "network", "proto", "ring"],
  git: [...common, "refs"],
  objectstore: common,
  storage: [...common, "objectstore", "proto", "refs"],
  routing: [...common, "ring"],
  catalog: [...common, "db"],
  "http/ui": [...common, "operations/read", "git", "policy/admission", "refs", "repository", "http/site"],
  "http/api": [...common, "operations/read", "operations/write", "git", "policy/admission", "refs", "repository", "http/site"],
  cli: [...common, "operations/read", "policy/auth", "client", "proto", "refs"],
  cache: [...common, "git", "refs", "objectstore", "storage"],
  "grpc/server": [...common, "policy/auth", "policy/limits", "network", "policy/admission", "routing", "proto"],
  hooks: [...common, "policy/auth", "git", "refs"],
  lfs: [...common, "objectstore", "storage"],
  maintenance: [...common, "repository", "storage"],
  repository: [
    ...common,
    "policy/audit",
    "cache",
    "catalog",
    "git",
    "hooks",
    "policy/limits",
    "policy/admission",
    "refs",
    "objectstore",
    "storage",
  ],
  "operations/read": [...common, "git", "refs", "repository"],
  "operations/write": [...common, "operations/read", "git", "refs", "repository"],
  backup: [...common, "operations/read", "operations/write", "git", "refs", "repository", "objectstore", "storage"],
  "grpc/services": [
    ...common,
    "policy/auth",
    "policy/audit",
    "backup",
    "catalog",
    "operations/read",
    "operations/write",
    "git",
    "proto",
    "refs",
    "repository",
    "routing",
    "grpc/server",
  ],
  "http/server": [
    ...common,
    "policy/auth",
    "client",
    "git",
    "lfs",
    "network",
    "policy/admission",
    "repository",
    "routing",
    "grpc/server",
    "http/site",
  ],
  cluster: [
    ...common,
    "cache",
    "catalog",
    "client",
    "config",
    "db",
    "gossip",
    "grpc/services",
    "maintenance",
    "network",
    "policy/auth",
    "proto",
    "repository",
    "ring",
    "routing",
    "objectstore",
    "storage",
  ],
  config: [],
  server: [],
};
const parts = Object.keys(allowed);
const everything = parts.filter((part) => part !== "server" && part !== "cli");
allowed.config = everything.filter((part) => part !== "config" && part !== "cluster");
allowed.server = everything;

const rules = parts.map((part) => ({
  name: `${part}-imports`,
  severity: "error",
  comment: `src/${part} may import only: ${allowed[part].join(", ") || "nothing of src"}`,
  from: { path: `^src/${part}/` },
  to: {
    path: "^src/",
    pathNot: [
      `^src/${part}/`,
      ...allowed[part].map((name) => `^src/${name}/index\\.ts$`),
      ...(allowed[part].includes("proto") ? ["^src/proto/gen/"] : []),
    ],
  },
}));

// The folders of a part, lowest first. A folder may import only those of earlier rows, and no file at the top of its part.
const layers = {
  objectstore: [["common"], ["azure", "filesystem", "gcs", "managed", "s3"]],
  storage: [
    ["records"],
    ["artifacts", "leases", "lfs"],
    ["commit", "scan"],
    ["changes", "lifecycle"],
    ["collect", "repair"],
    ["copy", "purge"],
  ],
};
const layerRules = Object.entries(layers).flatMap(([part, rows]) => [
  ...rows.flatMap((row, at) =>
    row.map((folder) => ({
      name: `${part}-${folder}-layer`,
      severity: "error",
      from: { path: `^src/${part}/${folder}/` },
      to: { path: `^src/${part}/`, pathNot: `^src/${part}/(${[folder, ...rows.slice(0, at).flat()].join("|")})/` },
    })),
  ),
  {
    name: `${part}-folder-without-layer`,
    severity: "error",
    from: {},
    to: { path: `^src/${part}/[^/]+/`, pathNot: `^src/${part}/(${rows.flat().join("|")})/` },
  },
]);

module.exports = {
  forbidden: [
    ...rules,
    ...layerRules,
    {
      name: "no-cycles",
      severity: "error",
      from: { pathNot: "^src/proto/gen/" },
      to: { circular: true, viaOnly: { pathNot: "^src/proto/gen/" } },
    },
    {
      name: "own-index",
      severity: "error",
      comment: "inside a part, import the file itself",
      from: { path: `^src/(${parts.join("|")})/`, pathNot: "/index\\.ts$" },
      to: { path: "^src/$1/index\\.ts$" },
    },
    {
      name: "base-is-pure",
      severity: "error",
      comment: "base uses no package",
      from: { path: "^src/base/" },
      to: { dependencyTypes: ["npm", "npm-dev", "npm-optional"] },
    },
    { name: "src-alone", severity: "error", from: { path: "^src/" }, to: { path: "^(cmd|test)/" } },
    {
      name: "cmd-imports",
      severity: "error",
      from: { path: "^cmd/" },
      to: { path: "^src/", pathNot: "^src/(base|server|config|cli|observability)/index\\.ts$" },
    },
    {
      name: "no-dev-packages",
      severity: "error",
      from: { path: "^(src|cmd)/" },
      to: { dependencyTypes: ["npm-dev"], dependencyTypesNot: ["type-only", "npm-peer"] },
    },
    { name: "resolvable", severity: "error", from: {}, to: { couldNotResolve: true, pathNot: "^(\\.\\./)*dist/" } },
  ],
  options: {
    tsPreCompilationDeps: true,
    tsConfig: { fileName: "tsconfig.json" },
    doNotFollow: { path: "node_modules" },
    enhancedResolveOptions: { exportsFields: ["exports"], conditionNames: ["import", "node", "default", "types"] },
  },
};
