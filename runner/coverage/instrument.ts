import { basename } from 'node:path';
import MagicString from 'magic-string';
import type {
  ArrowFunctionExpression,
  BinaryExpression,
  ConditionalExpression,
  Function as FunctionNode,
  IfStatement,
  LogicalExpression,
  Node,
  Span,
  SwitchCase,
} from 'oxc-parser';
import type { CodePoint, PointKind } from '../../reports/index.ts';
import { PROBES } from './probes.ts';
import type { Probes } from './probes.ts';
import {
  LineIndex,
  childrenOf,
  functionNameOf,
  isFunction,
  parseSource,
} from '../../platform/source/syntax-tree.ts';

/** A file with probes. */
export interface InstrumentedFile {
  readonly code: string;
  readonly points: readonly CodePoint[];
  /** Returns a comment with the source map, through which errors keep their positions. */
  mapComment(): string;
}

/**
 * Adds probes to the functions of a JavaScript or TypeScript file. The code evaluates the same expressions in the same
 * order. Assertions get no points, because a correct program never fails them.
 *
 * @param first the index of the file's first point
 * @throws {SyntaxError} if the source is invalid
 */
export function instrument(file: string, source: string, first: number): InstrumentedFile {
  const { text, points } = new Instrumenter(file, source, first);
  return {
    code: text.toString(),
    points,
    mapComment: () =>
      `\n//# sourceMappingURL=${text.generateMap({ source: basename(file), hires: 'boundary' }).toUrl()}\n`,
  };
}

/** The position of a node among the points. */
interface Scope {
  /** The enclosing function's point and name. */
  readonly owner: number;
  readonly name: string;
  /** The latest point that must be reached before the node can run. */
  readonly within: number;
}

const COMPARISONS: Readonly<Partial<Record<string, keyof Probes>>> = {
  '<': 'less',
  '<=': 'atMost',
  '>': 'greater',
  '>=': 'atLeast',
};

const MAX_TEXT = 100;

/** The statements that are no point: they do nothing in their place, or only end a run. */
const NO_STATEMENT = /^(?:FunctionDeclaration|EmptyStatement|BlockStatement|ThrowStatement|TS\w+)$/;

/** Walks a file's syntax tree, and surrounds its nodes with probes. */
class Instrumenter {
  readonly text: MagicString;
  readonly points: CodePoint[] = [];
  private readonly file: string;
  private readonly source: string;
  private readonly first: number;
  private readonly lines: LineIndex;

  constructor(file: string, source: string, first: number) {
    this.file = file;
    this.source = source;
    this.first = first;
    this.text = new MagicString(source);
    this.lines = new LineIndex(source);
    this.children(parseSource(file, source), null);
  }

  /** Outside functions, `scope` is null: that code runs when the module loads, and never in a step. */
  private visit(node: Node, parent: Node, scope: Scope | null): void {
    if (isAssertion(node)) return;
    if (isFunction(node)) this.function(node, parent, scope);
    else if (scope === null) this.children(node, null);
    else if (node.type === 'BlockStatement') this.statements(node.body, node, scope);
    else if (node.type === 'IfStatement' || node.type === 'ConditionalExpression') this.branch(node, scope);
    else if (node.type === 'SwitchCase') this.case(node, scope);
    else if (node.type === 'LogicalExpression') this.operands(node, scope);
    else if (node.type === 'BinaryExpression') this.comparison(node, scope);
    else if (node.type !== 'TSEnumDeclaration') this.children(node, scope);
  }

  private children(node: Node, scope: Scope | null): void {
    const body = /^(?:For\w*|While|DoWhile)Statement$/.test(node.type) && 'body' in node ? node.body : null;
    for (const child of childrenOf(node)) {
      if (child === body && scope !== null) this.body(child, node, scope);
      else this.visit(child, node, scope);
    }
  }

  private function(node: FunctionNode | ArrowFunctionExpression, parent: Node, outer: Scope | null): void {
    const { body, params } = node;
    const stated = functionNameOf(node, parent);
    if (body === null || stated?.startsWith('assert') === true) return;
    const name = stated ?? (outer === null ? 'callback' : `callback in ${outer.name}`);
    const owner = this.add('function', node, outer, name);
    const scope = { owner, name: stated ?? outer?.name ?? name, within: owner };
    for (const parameter of params) this.visit(parameter, node, scope);
    if (body.type !== 'BlockStatement') {
      this.surround(body, `(${PROBES}.hit(${owner}),`, ')', () => this.visit(body, node, scope));
      return;
    }
    // A directive such as 'use strict' must stay first.
    const directives = body.body.filter((each) => 'directive' in each && typeof each.directive === 'string');
    this.text.appendLeft(directives.at(-1)?.end ?? body.start + 1, `;${PROBES}.hit(${owner});`);
    this.statements(body.body.slice(directives.length), body, scope);
  }

  private statements(list: readonly Node[], parent: Node, start: Scope): void {
    let scope = start;
    for (const node of list) {
      if (NO_STATEMENT.test(node.type)) {
        // A declared function is hoisted, so it does not depend on the statements before it.
        this.visit(node, parent, node.type === 'FunctionDeclaration' ? start : scope);
        continue;
      }
      scope = { ...scope, within: this.add('statement', node, scope) };
      this.text.appendRight(node.start, `${PROBES}.hit(${scope.within});`);
      if (node.type !== 'IfStatement' || isAssertion(node)) {
        this.visit(node, parent, scope);
        continue;
      }
      const whenTrue = this.branch(node, scope);
      if (exits(node.consequent)) scope = { ...scope, within: whenTrue + 1 };
      else if (exits(node.alternate)) scope = { ...scope, within: whenTrue };
    }
  }

  /** The body of a branch or a loop, which needs braces to hold a probe. */
  private body(node: Node, parent: Node, scope: Scope): void {
    this.surround(node, '{', '}', () => this.statements([node], parent, scope));
  }

  /** Returns the point `true`, which the point `false` follows. */
  private branch(node: IfStatement | ConditionalExpression, scope: Scope): number {
    const { test, consequent, alternate } = node;
    const [whenTrue, whenFalse] = [this.add('true', test, scope), this.add('false', test, scope)];
    this.surround(test, ` ${PROBES}.branch(${whenTrue},(`, '))', () => {
      if (test.type !== 'LogicalExpression') this.visit(test, node, scope);
      // An operand that decides its chain also decides the branch.
      else this.operands(test, scope, test.operator === '&&' ? whenFalse : whenTrue);
    });
    const arm = (child: Node, within: number): void => {
      if (node.type === 'IfStatement') this.body(child, node, { ...scope, within });
      else this.visit(child, node, { ...scope, within });
    };
    arm(consequent, whenTrue);
    if (alternate !== null) arm(alternate, whenFalse);
    return whenTrue;
  }

  private case(node: SwitchCase, scope: Scope): void {
    const { test, consequent } = node;
    const [start] = consequent;
    if (test !== null) this.visit(test, node, scope);
    if (start === undefined || onlyThrows(start)) return;
    const within = this.add('case', test ?? node, scope, test === null ? 'default' : undefined);
    this.text.appendRight(start.start, ` ${PROBES}.hit(${within});`);
    this.statements(consequent, node, { ...scope, within });
  }

  private operands(chain: LogicalExpression, scope: Scope, decided = scope.within): void {
    const { operator, left, right } = chain;
    for (const operand of [left, right]) {
      if (operator === '??') this.visit(operand, chain, scope);
      else if (operand.type === 'LogicalExpression' && operand.operator === operator)
        this.operands(operand, scope, decided);
      // In `a && {}` and `a || 0`, the second operand can never decide.
      else if (constantTruth(operand) === (operator === '&&')) this.visit(operand, chain, scope);
      else {
        const [kind, probe] =
          operator === '&&' ? (['operand-false', 'and'] as const) : (['operand-true', 'or'] as const);
        const index = this.add(kind, operand, { ...scope, within: decided });
        this.surround(operand, ` ${PROBES}.${probe}(${index},`, ')', () => this.visit(operand, chain, scope));
      }
    }
  }

  private comparison(node: Extract<Node, Pick<BinaryExpression, 'type'>>, scope: Scope): void {
    const probe = COMPARISONS[node.operator];
    if (probe === undefined) {
      this.children(node, scope);
      return;
    }
    const index = this.add('equal', node, scope);
    this.add('off-by-one', node, scope);
    this.text.update(node.left.end, node.right.start, ',');
    this.surround(node, ` ${PROBES}.${probe}(${index},`, ')', () => this.children(node, scope));
  }

  /** Inserts text around a node, and around whatever `inner` inserts at its ends. */
  private surround({ start, end }: Span, before: string, after: string, inner: () => void): void {
    this.text.appendRight(start, before);
    inner();
    this.text.appendLeft(end, after);
  }

  private add(kind: PointKind, { start, end }: Span, scope: Scope | null, name?: string): number {
    const index = this.first + this.points.length;
    const text = (name ?? this.source.slice(start, Math.min(end, start + 4 * MAX_TEXT))).replace(/\s+/g, ' ');
    this.points.push({
      kind,
      file: this.file,
      line: this.lines.lineOf(start),
      lastLine: this.lines.lineOf(end),
      text: text.length > MAX_TEXT ? `${text.slice(0, MAX_TEXT - 1)}…` : text,
      owner: kind === 'function' || scope === null ? index : scope.owner,
      ...(scope !== null && { within: scope.within }),
    });
    return index;
  }
}

/** Whether a node is a `throw`, an `if` that only guards one, or a call of a function whose name starts with `assert`. */
function isAssertion(node: Node): boolean {
  if (node.type === 'IfStatement') return node.alternate === null && onlyThrows(node.consequent);
  if (node.type !== 'CallExpression') return node.type === 'ThrowStatement';
  return node.callee.type === 'Identifier' && node.callee.name.startsWith('assert');
}

/** Whether a literal is truthy, or undefined for any other expression. */
function constantTruth(node: Node): boolean | undefined {
  if (node.type === 'Literal') return Boolean(node.value);
  if (node.type === 'Identifier' && node.name === 'undefined') return false;
  return node.type === 'ObjectExpression' || node.type === 'ArrayExpression' ? true : undefined;
}

function onlyThrows(node: Node | undefined): boolean {
  return node?.type === 'BlockStatement' ? onlyThrows(node.body[0]) : node?.type === 'ThrowStatement';
}

/** Whether a statement is known never to continue with the next one. */
function exits(node: Node | null | undefined): boolean {
  if (node?.type === 'BlockStatement') return exits(node.body.at(-1));
  if (node?.type === 'IfStatement') return exits(node.consequent) && exits(node.alternate);
  return /^(?:Return|Throw|Break|Continue)Statement$/.test(node?.type ?? '');
}
