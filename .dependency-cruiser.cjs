// The import rules, as an allow-list: a part may import only the parts named for it, and of another part only its index.ts.
const base = ["base"];
const common = ["base", "observability"];
const allowed = {
  base: [],
  proto: base,
  observability: base,
  ring: base,
  refs: base,
  db: common,
  access: [...common, "network"],
  audit: common,
  limits: common,
  network: common,
  policy: [...common, "access", "audit", "limits"],
  web: [...common, "policy"],
  gossip: [...common, "proto"],
  client: [...common, "access", "network", "proto", "ring"],
  git: [...common, "refs"],
  storage: [...common, "proto", "refs"],
  routing: [...common, "ring"],
  catalog: [...common, "db"],
  admin: [...common, "content", "git", "policy", "refs", "repository", "web"],
  api: [...common, "content", "edits", "git", "policy", "refs", "repository", "web"],
  cli: [...common, "access", "client", "proto", "refs"],
  cache: [...common, "git", "refs", "storage"],
  rpc: [...common, "access", "limits", "network", "policy", "routing", "proto"],
  hooks: [...common, "access", "git", "refs"],
  lfs: [...common, "storage"],
  maintenance: [...common, "repository"],
  repository: [...common, "audit", "cache", "catalog", "git", "hooks", "limits", "policy", "refs", "storage"],
  content: [...common, "git", "refs", "repository"],
  edits: [...common, "content", "git", "refs", "repository"],
  backup: [...common, "content", "edits", "git", "refs", "repository", "storage"],
  services: [...common, "access", "audit", "backup", "catalog", "content", "edits", "git", "proto", "refs", "repository", "routing", "rpc"],
  gateway: [...common, "access", "client", "git", "lfs", "network", "policy", "repository", "routing", "rpc", "web"],
  config: [],
  server: [],
};
const parts = Object.keys(allowed);
const everything = parts.filter((part) => part !== "server" && part !== "cli");
allowed.config = everything.filter((part) => part !== "config");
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

module.exports = {
  forbidden: [
    ...rules,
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
      from: { path: "^src/([^/]+)/", pathNot: "/index\\.ts$" },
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
      to: { dependencyTypes: ["npm-dev"], dependencyTypesNot: ["type-only"] },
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
