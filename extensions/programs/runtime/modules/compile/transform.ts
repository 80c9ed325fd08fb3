import type { Options, Program } from 'acorn';
import { globalsMentioned } from './global-names.ts';
import { library } from '../../../../../platform/source/libraries.ts';
import { ModuleStatements } from './module-statements.ts';
import { SyntaxRewriter } from './syntax-rewriter.ts';
import { TextEdits } from './text-edits.ts';
import type { TransformedModule } from './transformed-module.ts';
import { lower, stripTypes } from './transpile.ts';
import type { CompilerOptions, Language, Transpiled } from './transpile.ts';

/** All inputs of a file's transformation, besides its text. */
export interface TransformSettings {
  readonly language: Language;
  /**
   * `module` if the file's extension or `package.json` makes it an ES module; `detect` if its syntax decides.
   */
  readonly type: 'module' | 'detect';
  /** Whether `import` statements mean `require`, as in TypeScript that is compiled to CommonJS. */
  readonly emitsCommonJs: boolean;
  /** Whether the file belongs to the project rather than to an installed package. */
  readonly isOwn: boolean;
  /** Whether Node runs the file itself, and not a compiler or a loader that accepts more. */
  readonly isStrict: boolean;
  readonly compilerOptions: CompilerOptions;
}

/**
 * The transformation levels, from cheapest to most thorough. Each is tried if V8 rejects the result of the
 * previous one. `quick` does not parse CommonJS that needs no rewriting.
 */
export const EFFORTS = ['quick', 'parse', 'lower'] as const;
/** How thoroughly a source file is parsed and rewritten before it runs: one of {@link EFFORTS}. */
export type Effort = (typeof EFFORTS)[number];

const SPACE_OR_COMMENT = /\s+|\/\/.*|\/\*[^]*?\*\//y;
const USE_STRICT = /^(['"])use strict\1(?!\s*[-+*%.,?([`=<>&|^])/;
const IMPORT_OR_EVAL = /\bimport\s*(?:\(|\/\*)|\beval\b/;

/**
 * Returns whether code lacks a leading `'use strict'`. Comments are skipped one by one, because a single
 * pattern would backtrack into them in exponential time.
 */
function isSloppy(code: string): boolean {
  let start = 0;
  SPACE_OR_COMMENT.lastIndex = 0;
  while (SPACE_OR_COMMENT.test(code)) start = SPACE_OR_COMMENT.lastIndex;
  return !USE_STRICT.test(code.slice(start));
}

/**
 * Checks cheaply whether code needs `SyntaxRewriter`. False means that rewriting would change nothing that
 * matters.
 */
function needsRewriting(code: string): boolean {
  return IMPORT_OR_EVAL.test(code) || (/\bthis\b/.test(code) && isSloppy(code));
}

/** Removes a byte order mark from source text, and turns a hashbang into a comment. */
export function withoutHashbang(text: string): string {
  return text.replace(/^\uFEFF/, '').replace(/^#!/, '//');
}

/** Parses code, and returns null if it has a syntax error or syntax that the parser does not know. */
export function parse(code: string, options: Partial<Options>): Program | null {
  try {
    return library('acorn').parse(code, { ecmaVersion: 'latest', ...options });
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

/**
 * Transforms a source file into the body of a function. Returns null if the file needs a higher effort level.
 *
 * @throws {CompileError} at the highest level, if the file has a syntax error
 */
export function transform(
  source: string,
  settings: TransformSettings,
  effort: Effort,
): TransformedModule | null {
  const { language, type, isOwn, compilerOptions } = settings;
  const text = withoutHashbang(source);
  const plain = { code: text, sourceMap: null };
  if (effort === 'lower') return rewriteModule(lower(text, language, compilerOptions), settings);
  if (language !== 'js') {
    const stripped = effort === 'quick' ? stripTypes(text, language, compilerOptions) : null;
    return stripped && rewriteModule(stripped, settings);
  }
  if (effort === 'parse' || isOwn || type === 'module' || needsRewriting(text))
    return rewriteModule(plain, settings);
  return {
    format: 'commonjs',
    code: null,
    interface: null,
    globals: globalsMentioned(text),
    dependencies: [],
    hasComputedDependencies: false,
    mayChangeBuiltins: true,
    isSloppy: isSloppy(text),
    shifts: [],
    sourceMap: null,
  };
}

function rewriteModule(
  { code, sourceMap }: Transpiled,
  settings: TransformSettings,
): TransformedModule | null {
  const script = settings.type === 'module' ? null : parse(code, { sourceType: 'commonjs' });
  const program = script ?? parse(code, { sourceType: 'module' });
  if (program === null) return null;
  const edits = new TextEdits(code);
  const statements = script === null ? new ModuleStatements(program, code, edits) : null;
  const found = new SyntaxRewriter(code, edits);
  found.rewrite(program, statements?.bindings, settings.isOwn);
  // The compiler adds `export {}` to a file that has only imported types.
  const isScript = settings.type === 'detect' && settings.language !== 'js' && statements?.isEmpty === true;
  const canBeCommonJs =
    (settings.emitsCommonJs || isScript) && !found.hasTopLevelAwait && !found.hasImportMeta;
  const format = statements === null || canBeCommonJs ? 'commonjs' : 'module';
  const declared = statements?.finish(format, found.hasTopLevelAwait) ?? null;
  const imported = (statements?.sources ?? []).map(
    ({ value, start }) => ({ specifier: String(value), kind: 'static-import', offset: start }) as const,
  );
  const edited = edits.apply();
  return {
    format,
    code: edits.isEmpty && sourceMap === null ? null : edited.code,
    interface: declared,
    globals: found.hasDirectEval ? null : globalsMentioned(code),
    dependencies: (settings.isOwn ? [...imported, ...found.dependencies] : []).map(({ offset, ...rest }) => {
      const { line, column } = library('acorn').getLineInfo(code, offset);
      return { ...rest, line, column: column + 1 };
    }),
    hasComputedDependencies: found.hasComputedDependencies,
    mayChangeBuiltins: !settings.isOwn || found.writesAtTopLevel || /prototype|__proto__/i.test(code),
    isSloppy: script !== null && isSloppy(code),
    shifts: edited.shifts,
    sourceMap,
  };
}

/**
 * Rewrites the code of `eval` or `new Function`. `imported` has the expression for each imported name that it can see. Code
 * with a syntax error stays as it is, for V8 to reject.
 */
export function transformGenerated(code: string, imported?: ReadonlyMap<string, string>): string {
  const options = {
    allowReturnOutsideFunction: true,
    allowSuperOutsideMethod: true,
    checkPrivateFields: false,
  };
  const program = imported !== undefined || needsRewriting(code) ? parse(code, options) : null;
  if (program === null) return code;
  const edits = new TextEdits(code);
  new SyntaxRewriter(code, edits).rewrite(program, imported);
  return edits.apply().code;
}
