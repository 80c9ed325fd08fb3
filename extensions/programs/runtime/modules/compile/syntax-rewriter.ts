import type { CallExpression, Node, Program } from 'oxc-parser';
import { isGlobalName } from './global-names.ts';
import { forEachChild, isFunction, namesScopedTo } from './scopes.ts';
import type { TextEdits } from './text-edits.ts';
import { CONTEXT } from './transformed-module.ts';
import type { Dependency } from './transformed-module.ts';

/**
 * Matches the objects of which each start of a program has its own copy, so that writes to them need no
 * tracking.
 */
const PER_PROGRAM =
  /^(?:module|exports|process|Math|Reflect|JSON|Date|Error\.(?:stackTraceLimit|prepareStackTrace))\b(?!\.prototype)/;

/** The lexical context of a syntax node. */
interface Scope {
  /** The replacement of each name that no inner declaration shadows. */
  readonly bindings: ReadonlyMap<string, string>;
  /** The names of globals that a declaration shadows, or null if not all enclosing declarations are known. */
  readonly shadowedGlobals: readonly string[] | null;
  readonly isStrict: boolean;
  /** Whether `this` can be the real global object: within a function that is not strict. */
  readonly hasSloppyThis: boolean;
  readonly isTopLevel: boolean;
}

/** A module specifier that was found in the code, with its offset. */
export interface FoundDependency extends Pick<Dependency, 'specifier' | 'kind'> {
  readonly offset: number;
}

/**
 * Rewrites the expressions that must go through the loader: imported names, `import()`, `import.meta`,
 * `eval`, a `this` that could be the real global object, and writes to globals and built-in objects. It also collects the
 * facts about the module that the loader needs.
 *
 * `transform.ts` calls `rewrite` once, and then reads the public fields. All offsets refer to the unedited
 * source, and edits must not overlap, not even with those of `ModuleStatements`.
 */
export class SyntaxRewriter {
  readonly dependencies: FoundDependency[] = [];
  hasComputedDependencies = false;
  hasTopLevelAwait = false;
  hasImportMeta = false;
  hasDirectEval = false;
  /** Whether the module's top level writes to a property of any object that `PER_PROGRAM` does not match. */
  writesAtTopLevel = false;
  private readonly edits: TextEdits;
  private readonly source: string;
  /**
   * The offsets at which expression statements begin. A `(` inserted there would join the statement to the
   * previous line.
   */
  private readonly statementStarts = new Set<number>();
  /** The variables whose properties are written, as `Array` in `Array.prototype.last = …`. */
  private readonly written = new Set<Node>();

  constructor(source: string, edits: TextEdits) {
    this.source = source;
    this.edits = edits;
  }

  /**
   * Rewrites a whole program. `imported` maps each imported name to the expression that replaces it. With `assignsGlobals`, an
   * assignment to a global's name changes it for all modules.
   */
  rewrite(program: Program, imported: ReadonlyMap<string, string> = new Map(), assignsGlobals = false): void {
    const bindings = new Map([...imported, ['eval', `${CONTEXT}.eval`]]);
    const isStrict = program.sourceType === 'module' || hasUseStrict(program.body);
    this.visit(program, null, '', {
      bindings,
      shadowedGlobals: assignsGlobals ? [] : null,
      isStrict,
      hasSloppyThis: false,
      isTopLevel: true,
    });
  }

  /**
   * `field` is the property of `parent` that holds `node`. A node is inspected before its children, because
   * their rewriting reads what that adds to `written` and `statementStarts`.
   */
  private visit(node: Node, parent: Node | null, field: string, outer: Scope): void {
    if (node.type === 'Identifier') {
      if (parent !== null && isVariable(parent, field)) this.visitVariable(node, parent, field, outer);
    } else if (node.type === 'ThisExpression') {
      if (outer.hasSloppyThis && mayExposeGlobals(parent, field))
        this.replaceWithGroup(node, `(${CONTEXT}.self(this))`);
    } else if (!isOnlyModuleSyntax(node)) {
      this.inspect(node, outer);
      const scope = scopeWithin(node, parent, outer);
      forEachChild(node, (child, name) => {
        const isInitializer = node.type === 'PropertyDefinition' && name === 'value';
        const inner = isInitializer ? { ...scope, hasSloppyThis: false } : scope;
        this.visit(child, node, name, name === 'discriminant' ? outer : inner);
      });
    }
  }

  private inspect(node: Node, scope: Scope): void {
    const { type, start, end } = node;
    if (type === 'CallExpression') this.visitCall(node, scope);
    else if (type === 'AssignmentExpression') this.visitWrite(node.left, scope);
    else if (type === 'ImportExpression') {
      // Include the parenthesis in the edit, because V8 reports the call at its position.
      const keyword = this.source.startsWith('import(', start) ? 'import(' : 'import';
      this.edits.replace(start, start + keyword.length, `${CONTEXT}.${keyword}`);
      this.addDependency(node.source, 'dynamic-import');
    } else if (type === 'MetaProperty' && node.meta.name === 'import') {
      this.edits.replace(start, end, `${CONTEXT}.meta`);
      this.hasImportMeta = true;
    } else if (type === 'Property' && node.shorthand && node.key.type === 'Identifier') {
      if (scope.bindings.has(node.key.name)) this.edits.insert(start, `${node.key.name}: `);
    } else if (awaits(node)) this.hasTopLevelAwait ||= scope.isTopLevel;
    for (const statement of statementsOf(node))
      if (statement.type === 'ExpressionStatement') this.statementStarts.add(statement.start);
  }

  private visitCall(node: CallExpression, scope: Scope): void {
    const { callee, arguments: args } = node;
    const [first] = args;
    if (first === undefined) return;
    const name = callee.end - callee.start < 16 ? this.source.slice(callee.start, callee.end) : '';
    if (name === 'require') this.addDependency(first, 'require');
    else if (name === 'createRequire') this.hasComputedDependencies = true;
    else if (name === 'Object.assign' || name === 'Reflect.set') this.visitWrite(first, scope, true);
    else if (name === 'eval' && isDirectEval(node, scope)) {
      this.hasDirectEval = true;
      const imported = [...scope.bindings].filter(([each]) => each !== 'eval');
      const rewrite = imported.length === 0 ? 'evalCode' : `evalCodeWith(${JSON.stringify(imported)})`;
      // Wrap the whole argument list, since the first argument may be in parentheses.
      this.edits.insert(this.source.indexOf('(', callee.end) + 1, `${CONTEXT}.${rewrite}(`);
      this.edits.insert(node.end - 1, ')');
    }
  }

  private addDependency(node: Node, kind: Dependency['kind']): void {
    const specifier = textOf(node);
    if (specifier === null) this.hasComputedDependencies = true;
    else this.dependencies.push({ specifier, kind, offset: node.start });
  }

  /**
   * Records a write to a property. If `isObject` is true, `target` is the object that is written to rather
   * than the property.
   */
  private visitWrite(target: Node, scope: Scope, isObject = false): void {
    if (!isObject && target.type !== 'MemberExpression') return;
    let root = target;
    while (root.type === 'MemberExpression') root = root.object;
    const name = root.type === 'Identifier' ? root.name : '';
    if (PER_PROGRAM.test(this.source.slice(root.start, root.start + 24))) return;
    this.writesAtTopLevel ||= scope.isTopLevel;
    if (/^[A-Z]/.test(name) && isGlobalName(name)) this.written.add(root);
  }

  private visitVariable(
    node: Extract<Node, { type: 'Identifier' }>,
    parent: Node,
    field: string,
    scope: Scope,
  ): void {
    const binding = scope.bindings.get(node.name);
    if (binding === undefined) {
      if (this.written.has(node))
        this.edits.replace(node.start, node.end, `${CONTEXT}.written(${node.name})`);
      else if (
        field === 'left' &&
        parent.type === 'AssignmentExpression' &&
        isUnshadowedGlobal(node.name, scope)
      )
        this.edits.replace(node.start, node.end, `${CONTEXT}.self(globalThis).${node.name}`);
      return;
    }
    const isCalled = field === 'tag' || (field === 'callee' && parent.type === 'CallExpression');
    if (!isCalled) this.edits.replace(node.start, node.end, binding);
    else if (parent.type !== 'CallExpression' || !isDirectEval(parent, scope)) {
      // V8 reports such a call at its parenthesis. As a part of the edit, that maps back to the name.
      const open = this.source[node.end] === '(' ? '(' : '';
      this.replaceWithGroup({ start: node.start, end: node.end + open.length }, `(0, ${binding})${open}`);
    }
  }

  private replaceWithGroup({ start, end }: { start: number; end: number }, text: string): void {
    this.edits.replace(start, end, this.statementStarts.has(start) ? `;${text}` : text);
  }
}

function isUnshadowedGlobal(name: string, { shadowedGlobals }: Scope): boolean {
  return shadowedGlobals !== null && isGlobalName(name) && !shadowedGlobals.includes(name);
}

function scopeWithin(node: Node, parent: Node | null, outer: Scope): Scope {
  let scope = outer;
  const declared = namesScopedTo(node, parent);
  if (outer.shadowedGlobals !== null && declared.some(isGlobalName))
    scope = { ...scope, shadowedGlobals: [...outer.shadowedGlobals, ...declared.filter(isGlobalName)] };
  const shadowed = declared.filter((name) => outer.bindings.has(name));
  if (shadowed.length > 0) {
    const bindings = new Map(outer.bindings);
    for (const name of shadowed) bindings.delete(name);
    scope = { ...scope, bindings };
  }
  if (isFunction(node)) {
    const isStrict = scope.isStrict || (node.body?.type === 'BlockStatement' && hasUseStrict(node.body.body));
    const hasSloppyThis = node.type === 'ArrowFunctionExpression' ? scope.hasSloppyThis : !isStrict;
    return { ...scope, isStrict, hasSloppyThis, isTopLevel: false };
  }
  if (node.type === 'StaticBlock') return { ...scope, hasSloppyThis: false };
  return node.type === 'ClassBody' ? { ...scope, isStrict: true } : scope;
}

function statementsOf(node: Node): readonly Node[] {
  if (node.type === 'SwitchCase') return node.consequent;
  return node.type === 'Program' || node.type === 'BlockStatement' || node.type === 'StaticBlock'
    ? node.body
    : [];
}

function hasUseStrict(body: readonly Node[]): boolean {
  return body.some((node) => node.type === 'ExpressionStatement' && node.directive === 'use strict');
}

/** Returns whether a node is an import or export statement that `ModuleStatements` removes entirely. */
function isOnlyModuleSyntax(node: Node): boolean {
  if (node.type === 'ExportNamedDeclaration') return !node.declaration;
  return node.type === 'ImportDeclaration' || node.type === 'ExportAllDeclaration';
}

/** Whether an identifier in this field names a variable, and not a property or a label. */
function isVariable(parent: Node, field: string): boolean {
  if (field === 'key' || field === 'property') return 'computed' in parent && parent.computed;
  return field !== 'label' && field !== 'meta';
}

function isDirectEval({ callee, optional }: CallExpression, { bindings }: Scope): boolean {
  return callee.type === 'Identifier' && callee.name === 'eval' && !optional && bindings.has('eval');
}

/**
 * Returns whether a use of `this` could expose the real global object. Uses such as `this.count` and `this
 * instanceof Parser` behave the same for either global object, and are left alone.
 */
function mayExposeGlobals(parent: Node | null, field: string): boolean {
  if (parent?.type === 'BinaryExpression') return parent.operator !== 'instanceof';
  if (parent?.type !== 'MemberExpression' || field !== 'object' || parent.computed) return true;
  const name = parent.property.type === 'Identifier' ? parent.property.name : '';
  return name === 'eval' || isGlobalName(name);
}

function textOf(node: Node): string | null {
  if (node.type === 'Literal') return typeof node.value === 'string' ? node.value : null;
  return node.type === 'TemplateLiteral' && node.expressions.length === 0
    ? (node.quasis[0]?.value.cooked ?? null)
    : null;
}

function awaits(node: Node): boolean {
  if (node.type === 'VariableDeclaration') return node.kind === 'await using';
  return node.type === 'AwaitExpression' || (node.type === 'ForOfStatement' && node.await);
}
