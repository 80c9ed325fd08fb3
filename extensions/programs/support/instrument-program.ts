import type { Node } from 'oxc-parser';
import type { InstrumentedText } from '../../../platform/programs/code-meter.ts';
import { TextEdits } from '../runtime/modules/compile/text-edits.ts';
import { CONTEXT } from '../runtime/modules/compile/transformed-module.ts';
import type { CodePoint } from '../../../reports/index.ts';
import {
  LineIndex,
  childrenOf,
  functionNameOf,
  isFunction,
  parseSource,
} from '../../../platform/source/syntax-tree.ts';

/** Maps a 1-based position in a module to its place in reports. Null leaves the code there unmeasured. */
export type Locate = (line: number, column: number) => Pick<CodePoint, 'file' | 'line'> | null;

/** The function that encloses a node: its point and its name. `within` is the innermost point around the node. */
interface Scope {
  readonly owner: number;
  readonly name: string;
  readonly within: number;
}

/**
 * Adds a probe to each function and `catch` block of a program's module. Unlike a state machine, a service has too many
 * branches for a list of them to help.
 *
 * @param first the index of the module's first point
 * @throws {SyntaxError} if the source is invalid
 */
export function instrumentProgram(
  file: string,
  source: string,
  first: number,
  locate: Locate,
): InstrumentedText & { readonly points: readonly CodePoint[] } {
  const edits = new TextEdits(source);
  const lines = new LineIndex(source);
  const points: CodePoint[] = [];
  const add = (
    kind: 'function' | 'catch',
    { start }: Node,
    text: string,
    outer: Scope | null,
  ): number | null => {
    const place = locate(lines.lineOf(start), lines.columnOf(start));
    if (place === null) return null;
    const index = first + points.length;
    const owner = kind === 'function' ? index : (outer?.owner ?? index);
    points.push({ kind, ...place, text, owner, ...(outer !== null && { within: outer.within }) });
    return index;
  };
  const enter = (body: Node, index: number): void => {
    // A program may pass a function's text to `eval` or to a database, where the module's context does not exist.
    const probe = `typeof ${CONTEXT}=='object'&&${CONTEXT}.hit(${index})`;
    if (body.type === 'BlockStatement') {
      // A directive such as 'use strict' must stay first.
      const directive = body.body.findLast(
        (each) => 'directive' in each && typeof each.directive === 'string',
      );
      edits.insert(directive?.end ?? body.start + 1, `;${probe};`);
    } else {
      edits.insert(body.start, `(${probe},`);
      edits.insert(body.end, ')');
    }
  };
  const scopeIn = (node: Node, parent: Node, outer: Scope | null): Scope | null => {
    if (node.type === 'CatchClause') {
      const index = add('catch', node, outer?.name ?? 'the top level', outer);
      if (index === null) return outer;
      enter(node.body, index);
      return { owner: outer?.owner ?? index, name: outer?.name ?? 'the top level', within: index };
    }
    if (!isFunction(node) || node.body === null) return outer;
    const stated = functionNameOf(node, parent);
    const name = stated ?? (outer === null ? 'callback' : `callback in ${outer.name}`);
    const index = add('function', node, name, outer);
    if (index === null) return outer;
    enter(node.body, index);
    return { owner: index, name: stated ?? outer?.name ?? name, within: index };
  };
  const visit = (parent: Node, scope: Scope | null): void => {
    for (const node of childrenOf(parent)) visit(node, scopeIn(node, parent, scope));
  };
  visit(parseSource(file, source), null);
  return { ...edits.apply(), points };
}
