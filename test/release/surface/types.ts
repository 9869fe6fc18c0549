import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import ts from "typescript";
import { absent, type SurfaceBuilder, type Value } from "./graph.ts";

/** Records what the package's entry points export, and the type of everything that a command prints as JSON. */
export function addTypes(surface: SurfaceBuilder, root: string): void {
  const { exports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { exports: Record<string, { types?: string }> };
  const entries = Object.entries(exports).flatMap(([name, { types }]) =>
    types ? [{ name: name.slice(2) || "server", file: join(root, types.replace("dist/", "").replace(".d.ts", ".ts")) }] : [],
  );
  const { config } = ts.readConfigFile(join(root, "tsconfig.json"), (path) => readFileSync(path, "utf8"));
  const { options } = ts.parseJsonConfigFileContent(config, ts.sys, root);
  const program = ts.createProgram([...entries.map(({ file }) => file), join(root, "src/cli/index.ts")], {
    ...options,
    configFilePath: join(root, "tsconfig.json"),
  });
  const reader = new TypeReader(program.getTypeChecker(), surface);
  for (const { name, file } of entries) reader.addExports(name, program.getSourceFile(file) as ts.SourceFile);
  for (const file of program.getSourceFiles()) {
    const path = relative(join(root, "src/cli"), file.fileName);
    if (!path.startsWith("..")) reader.addJsonOutput(`--json of ${path.replace(/(\/handler)?\.ts$/, "")}`, file);
  }
}

class TypeReader {
  readonly #checker: ts.TypeChecker;
  readonly #surface: SurfaceBuilder;
  readonly #known = new Map<ts.Type, Value>();

  constructor(checker: ts.TypeChecker, surface: SurfaceBuilder) {
    this.#checker = checker;
    this.#surface = surface;
  }

  addExports(entry: string, file: ts.SourceFile): void {
    const checker = this.#checker;
    for (const exported of checker.getExportsOfModule(checker.getSymbolAtLocation(file) as ts.Symbol)) {
      const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
      const name = `${entry}.${exported.name}`;
      const isTypeOnly = exported.declarations?.some((declaration) => ts.isTypeOnlyImportOrExportDeclaration(declaration));
      if (symbol.flags & ts.SymbolFlags.Value && !isTypeOnly) {
        this.#surface.root("out", `export ${name}`, this.#value(checker.getTypeOfSymbol(symbol), name));
      }
      if (symbol.flags & ts.SymbolFlags.Type) {
        const value = this.#value(checker.getDeclaredTypeOfSymbol(symbol), name);
        // A program may both read and build a value of an exported type.
        for (const direction of ["in", "out"] as const) this.#surface.root(direction, `type ${name}`, value);
      }
    }
  }

  /** Commands print JSON only through `formatJson`. */
  addJsonOutput(name: string, file: ts.SourceFile): void {
    const printed: string[] = [];
    const visit = (node: ts.Node): void => {
      const [argument] = ts.isCallExpression(node) && node.expression.getText() === "formatJson" ? node.arguments : [];
      if (argument) printed.push(...this.#value(this.#checker.getTypeAtLocation(argument), name));
      ts.forEachChild(node, visit);
    };
    visit(file);
    if (printed.length > 0) this.#surface.root("out", name, printed);
  }

  /** `place` names the type if it has no name of its own. */
  #value(type: ts.Type, place: string): Value {
    const known = this.#known.get(type);
    if (known) return known;
    const name = nameOf(type) ?? place;
    if (type.isUnion()) return [...new Set(type.types.flatMap((one) => this.#value(one, name)))].sort();
    if (type.flags & (ts.TypeFlags.Undefined | ts.TypeFlags.Void)) return [absent];
    if (type.flags & ts.TypeFlags.Never) return [];
    if (type.flags & ts.TypeFlags.TypeParameter) return ["a type parameter"];
    if (type.isIntersection()) {
      const primitive = type.types.find((one) => !(one.flags & ts.TypeFlags.Object));
      if (primitive) return this.#value(primitive, place);
    } else if (!(type.flags & ts.TypeFlags.Object)) return [this.#checker.typeToString(type)];
    const foreign = foreignName(type);
    const typeArguments = foreign === undefined ? [] : this.#typeArguments(type);
    if (foreign !== undefined && typeArguments.length === 0) return [foreign];
    const id = this.#surface.reserve(foreign === undefined && !this.#checker.isTupleType(type) ? name : place);
    this.#known.set(type, [`@${id}`]);
    this.#surface.nodes[id] = Object.fromEntries(
      foreign === undefined
        ? this.#members(type, id)
        : typeArguments.map((one, index) => [`${foreign}<${index}>`, this.#value(one, `${id}<${index}>`)]),
    );
    return [`@${id}`];
  }

  #typeArguments(type: ts.Type): readonly ts.Type[] {
    const reference = type as ts.TypeReference;
    if (!(reference.objectFlags & ts.ObjectFlags.Reference)) return [];
    return this.#checker.getTypeArguments(reference).slice(0, reference.target.typeParameters?.length ?? 0);
  }

  *#members(type: ts.Type, id: string): Generator<[string, Value]> {
    const checker = this.#checker;
    for (const property of checker.getPropertiesOfType(type)) {
      if (checker.isTupleType(type) && !/^\d+$/.test(property.name)) continue;
      const name = property.name.replace(/^__@(\w+)@\d+$/, "[Symbol.$1]");
      if (isPrivate(property)) yield ["(sealed)", []];
      else if (name !== "prototype")
        yield [name, this.#optional(property, `${id}.${name}`, (property.flags & ts.SymbolFlags.Optional) !== 0)];
    }
    for (const { type: entry } of checker.isTupleType(type) ? [] : checker.getIndexInfosOfType(type)) {
      yield ["[key]", this.#value(entry, `${id}[key]`)];
    }
    const overloads = { "(call)": type.getCallSignatures(), "(new)": type.getConstructSignatures() };
    for (const [name, signatures] of Object.entries(overloads)) {
      if (signatures.length > 0) yield [name, signatures.flatMap((signature) => this.#signature(signature, `${id}()`))];
    }
  }

  #signature(signature: ts.Signature, id: string): Value {
    const parameters = signature.parameters.map((parameter, index) => {
      const declaration = parameter.valueDeclaration as ts.ParameterDeclaration | undefined;
      const isOptional = (declaration?.questionToken ?? declaration?.initializer ?? declaration?.dotDotDotToken) !== undefined;
      return [`(${index})`, this.#optional(parameter, `${id}.(${index})`, isOptional)];
    });
    return this.#surface.node(id, { ...Object.fromEntries(parameters), result: this.#value(signature.getReturnType(), `${id}.result`) });
  }

  #optional(symbol: ts.Symbol, place: string, isOptional: boolean): Value {
    const value = this.#value(this.#checker.getTypeOfSymbol(symbol), place);
    return isOptional && !value.includes(absent) ? [...value, absent] : value;
  }
}

function nameOf(type: ts.Type): string | undefined {
  const symbol = type.aliasSymbol ?? type.getSymbol();
  const isNamedType = symbol !== undefined && (symbol.flags & ts.SymbolFlags.Type & ~ts.SymbolFlags.TypeLiteral) !== 0;
  return isNamedType && !isForeign(symbol) ? symbol.name : undefined;
}

/** Another package's, or generated from the protos, which `buf breaking` guards. */
function isForeign(symbol: ts.Symbol): boolean {
  return symbol.declarations?.some((one) => /\/node_modules\/|\/proto\/gen\//.test(one.getSourceFile().fileName)) === true;
}

function foreignName(type: ts.Type): string | undefined {
  const symbol = type.getSymbol();
  if (symbol === undefined || !(symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface)) || !isForeign(symbol)) return undefined;
  return symbol.name === "ReadonlyArray" ? "Array" : symbol.name;
}

function isPrivate({ name, valueDeclaration }: ts.Symbol): boolean {
  const flags = valueDeclaration ? ts.getCombinedModifierFlags(valueDeclaration) : ts.ModifierFlags.None;
  return name.startsWith("#") || (flags & ts.ModifierFlags.NonPublicAccessibilityModifier) !== 0;
}
