import type { Node, Program } from 'oxc-parser';
import { globalsMentioned } from './global-names.ts';
import { library } from '../../../../../platform/source/libraries.ts';
import { LineIndex } from '../../../../../platform/source/syntax-tree.ts';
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
  /** Whether Node itself strips the file's types, unless the program registers a loader. */
  readonly mayBeStripped?: boolean;
  readonly compilerOptions: CompilerOptions;
}

/**
 * The transformation levels, from cheapest to most thorough. Each is tried if V8 rejects the result of the
 * previous one. `quick` does not parse CommonJS that needs no rewriting.
 */
export const EFFORTS = ['quick', 'parse', 'lower'] as const;
/** How thoroughly a source file is parsed and rewritten before it runs: one of {@link EFFORTS}. */
export type Effort = (typeof EFFORTS)[number];

/**
 * The parser passes its tree as JSON, which has up to 32 times the size of minified code and must fit into a string. Its other way
 * reserves gigabytes of address space, so only longer files use that.
 */
const MAX_CHARS_AS_JSON = 8_000_000;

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

/**
 * Parses code, and returns null if it has a syntax error. For `commonjs`, errors that depend on scopes are left to V8, so
 * the code may also be a part of a method.
 */
export function parse(code: string, sourceType: 'script' | 'commonjs' | 'module'): Program | null {
  const parsed = library('oxc-parser').parseSync('module.js', code, {
    sourceType,
    preserveParens: false,
    showSemanticErrors: sourceType !== 'commonjs',
    rawTransfer: code.length > MAX_CHARS_AS_JSON,
  });
  if (parsed.errors.length > 0) return null;
  return parsed.program.body.some((node) => isUnsupportedImport(node, code)) ? null : parsed.program;
}

/** Whether a statement has the phase `defer` or an `assert` clause. The parser accepts both, and V8 never sees the statement. */
function isUnsupportedImport(node: Node, code: string): boolean {
  if (!('attributes' in node && 'source' in node) || node.source === null) return false;
  return (
    ('phase' in node && node.phase === 'defer') || /^\s*assert\b/.test(code.slice(node.source.end, node.end))
  );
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
  const script = settings.type === 'module' ? null : parse(code, 'commonjs');
  const program = script ?? parse(code, 'module');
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
    ({ value, start }) => ({ specifier: value, kind: 'static-import', offset: start }) as const,
  );
  const edited = edits.apply();
  const dependencies = settings.isOwn ? [...imported, ...found.dependencies] : [];
  const lines = new LineIndex(dependencies.length > 0 ? code : '');
  return {
    format,
    code: edits.isEmpty && sourceMap === null ? null : edited.code,
    interface: declared,
    globals: found.hasDirectEval ? null : globalsMentioned(code),
    dependencies: dependencies.map(({ offset, ...rest }) => ({
      ...rest,
      line: lines.lineOf(offset),
      column: lines.columnOf(offset),
    })),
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
  const program = imported !== undefined || needsRewriting(code) ? parse(code, 'commonjs') : null;
  if (program === null) return code;
  const edits = new TextEdits(code);
  new SyntaxRewriter(code, edits).rewrite(program, imported);
  return edits.apply().code;
}
