import { namesDeclaredBy, namesScopedTo } from './scopes.ts';
import { parse } from './transform.ts';

/** The names that the top level of a script declares. */
export interface GlobalDeclarations {
  /** The names of `var` and function declarations. `functions` repeats the latter. */
  readonly variables: readonly string[];
  readonly functions: readonly string[];
  /** The names of `let`, `const` and class declarations. */
  readonly lexical: readonly string[];
  readonly isStrict: boolean;
  /** The offset after the script's directives. */
  readonly start: number;
}

/** Returns the declarations of a script, or null if it has none, or has a syntax error. */
export function globalDeclarationsOf(code: string): GlobalDeclarations | null {
  const program = /\b(?:var|function|let|const|class)\b/.test(code) ? parse(code, 'script') : null;
  const all = program === null ? [] : [...new Set(namesScopedTo(program, null))];
  if (program === null || all.length === 0) return null;
  const directives = program.body.flatMap((node) =>
    node.type === 'ExpressionStatement' && typeof node.directive === 'string' ? node : [],
  );
  const lexical = program.body
    .filter(
      (node) =>
        node.type === 'ClassDeclaration' || (node.type === 'VariableDeclaration' && node.kind !== 'var'),
    )
    .flatMap(namesDeclaredBy);
  return {
    variables: all.filter((name) => !lexical.includes(name)),
    functions: program.body.filter(({ type }) => type === 'FunctionDeclaration').flatMap(namesDeclaredBy),
    lexical,
    isStrict: directives.some(({ directive }) => directive === 'use strict'),
    start: directives.at(-1)?.end ?? program.body[0]?.start ?? 0,
  };
}
