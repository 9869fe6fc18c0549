import type { ByteString } from "../../../base/index.ts";

const vendored = [
  /(?:^|\/)(?:node_modules|bower_components|vendors?|third[-_]?party|3rd[-_]?party|extern(?:al)?|Godeps|Carthage|Pods|\.yarn|\.pnp)\//,
  /^(?:deps|dependencies|Dependencies)\/|(?:^|\/)(?:dist|cache|testdata|fixtures)\//,
  /\.min\.(?:js|css)$|(?:^|\/)(?:jquery|bootstrap|angular|react|modernizr|d3)[-.\d]*(?:\.min)?\.(?:js|css)$/,
  /(?:^|\/)(?:gradlew(?:\.bat)?|mvnw(?:\.cmd)?|configure|config\.(?:guess|sub)|ltmain\.sh|aclocal\.m4|libtool\.m4)$/,
];

const documentation = [
  /^(?:docs?|man|examples?|demos?|samples?)\//i,
  /(?:^|\/)(?:documentation|javadoc|groovydoc)\//i,
  /(?:^|\/)(?:README|CHANGE(?:S|LOG)?|CONTRIBUTING|COPYING|INSTALL|LICEN[CS]E|CITATION)(?:\.[^/]*)?$/i,
];

/** Generated files, by name. */
const generated = [
  /(?:^|\/)(?:package-lock\.json|npm-shrinkwrap\.json|yarn\.lock|pnpm-lock\.yaml|Cargo\.lock|composer\.lock|poetry\.lock|go\.sum|Gemfile\.lock)$/,
  /\.pb\.(?:go|cc|h)$|_pb2(?:_grpc)?\.py$|\.designer\.(?:cs|vb)$|\.g\.dart$|\.(?:js|css)\.map$/i,
];

const matchesAny = (patterns: readonly RegExp[], path: ByteString) => patterns.some((pattern) => pattern.test(path));

/** Whether a file is included in the language statistics. Its git `attributes` override the name patterns. */
export function isCounted(path: ByteString, attributes: ReadonlyMap<ByteString, ByteString>): boolean {
  const is = (attribute: string, patterns: readonly RegExp[]) => {
    const state = attributes.get(attribute);
    return state === undefined ? matchesAny(patterns, path) : state !== "unset" && state !== "false";
  };
  return !is("linguist-vendored", vendored) && !is("linguist-documentation", documentation) && !is("linguist-generated", generated);
}
