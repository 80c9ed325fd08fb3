import { CST, Lexer, LineCounter, parseAllDocuments, parseDocument, visit } from 'yaml';
import type { Document, Node, YAMLError } from 'yaml';
import type { FileDiagnostic } from '../../index.ts';
import { mistakesOf } from './problem.ts';
import { syntaxProblem } from './syntax-problem.ts';

/*
 * The only module that calls the YAML parser on a user's text, so that every file gets the same syntax and the same
 * messages. `readYaml` adds the limits and positions that a schema needs.
 */

/** A position in a text. Lines and columns count from 1. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
}

/** How a kind of file differs from the usual. */
export interface YamlOptions {
  /** Whether a key may occur twice in a map, so that the last one counts. Default: false. */
  readonly allowsDuplicates?: boolean;
  /** Whether the key `<<` stays as it is, instead of merging another map. Default: false. */
  readonly keepsMergeKeys?: boolean;
}

/** A valid document with its value, or its mistakes. */
export type LoadedYaml =
  | { readonly document: Document; readonly value: unknown }
  | { readonly mistakes: readonly [FileDiagnostic, ...FileDiagnostic[]] };

/** The limit on expanded aliases, which refuses a small file that would fill the memory. */
const MAX_ALIASES = 100_000;

/** Parses a text, whose errors are in the result. Use it for a text that has been validated, or is only inspected. */
export function parseYaml(
  text: string,
  { allowsDuplicates = false, keepsMergeKeys = false }: YamlOptions = {},
): Document {
  return parseDocument(text, {
    prettyErrors: false,
    logLevel: 'error',
    uniqueKeys: !allowsDuplicates,
    merge: !keepsMergeKeys,
  });
}

/** Returns the root of each document of a text, or none if any has an error. */
export function parseAllYaml(text: string): readonly (Node | null)[] {
  const documents = parseAllDocuments(text, { prettyErrors: false, logLevel: 'error', uniqueKeys: false });
  return documents.some(({ errors }) => errors.length > 0) ? [] : documents.map(({ contents }) => contents);
}

/** A token of a YAML text. The type `scalar` is a plain value, and `block-scalar` the content of a block. */
export interface YamlToken {
  readonly type: ReturnType<typeof CST.tokenType> | 'block-scalar';
  readonly source: string;
  readonly offset: number;
  /** Whether it is between brackets or braces. */
  readonly isInFlow: boolean;
}

/** Splits a text into its tokens. */
export function tokensOf(text: string): readonly YamlToken[] {
  const tokens: YamlToken[] = [];
  let [offset, depth, isScalar, isBlock] = [0, 0, false, false];
  for (const lexeme of new Lexer().lex(text)) {
    const type: YamlToken['type'] = isScalar ? (isBlock ? 'block-scalar' : 'scalar') : CST.tokenType(lexeme);
    // The lexer announces each scalar by a mark, and has two further marks that are not in the text.
    isScalar = !isScalar && type === 'scalar';
    if (isScalar || type === 'doc-mode') continue;
    isBlock = type === 'block-scalar-header' || (isBlock && type !== 'block-scalar');
    const source = type === 'flow-error-end' ? '' : lexeme;
    tokens.push({ type, source, offset, isInFlow: depth > 0 });
    offset += source.length;
    if (type === 'flow-map-start' || type === 'flow-seq-start') depth += 1;
    if (type === 'flow-map-end' || type === 'flow-seq-end') depth -= 1;
  }
  return tokens;
}

/** Parses and validates a user's text. `noun` is what messages call it, such as `configuration`. */
export function loadYaml(text: string, noun: string, options?: YamlOptions): LoadedYaml {
  const document = parseYaml(text, options);
  const lines = linesOf(text);
  const describe = (error: YAMLError): readonly FileDiagnostic[] =>
    mistakesOf([syntaxProblem('', text, lines, error, noun)]);
  const [first, ...others] =
    document.errors.length > 0 ? document.errors.flatMap(describe) : aliasMistakes(document, lines);
  if (first !== undefined) return { mistakes: [first, ...others] };
  try {
    return { document, value: document.toJS({ maxAliasCount: MAX_ALIASES }) };
  } catch (thrown) {
    return { mistakes: [{ message: (thrown as Error).message, line: 1, column: 1 }] };
  }
}

/** Indexes the line starts of a text. The parser's own index misses some lines after a syntax error. */
export function linesOf(text: string): LineCounter {
  const lines = new LineCounter();
  lines.addNewLine(0);
  for (const { index } of text.matchAll(/\n/g)) lines.addNewLine(index + 1);
  return lines;
}

/** Returns the position of an offset. */
export function positionAt(lines: LineCounter, offset: number): TextPosition {
  const { line, col } = lines.linePos(offset);
  return { line, column: col };
}

function aliasMistakes(document: Document, lines: LineCounter): readonly FileDiagnostic[] {
  const mistakes: FileDiagnostic[] = [];
  visit(document, {
    Alias(_key, alias, path) {
      const target = alias.resolve(document);
      if (target !== undefined && !path.includes(target)) return;
      const why =
        target === undefined
          ? 'has no anchor before it; a text that begins with * needs quotation marks'
          : 'is a part of its own value';
      mistakes.push({ message: `*${alias.source} ${why}`, ...positionAt(lines, alias.range?.[0] ?? 0) });
    },
  });
  return mistakes;
}
