import { LineCounter, isAlias, isMap, isScalar, isSeq, parseDocument } from 'yaml';
import type { Node, Scalar, YAMLError, YAMLMap, YAMLSeq } from 'yaml';
import { missing } from '../../errors/missing.ts';
import { lookAlikeIn } from '../../index.ts';
import type { FileDiagnostic } from '../../index.ts';
import { tooDeepAt } from './nesting.ts';
import { pastedTextProblem } from './pasted-text.ts';
import { mistakesOf } from './problem.ts';
import type { Problem } from './problem.ts';
import { resolveAliases } from './resolve-aliases.ts';
import type { Report } from './resolve-aliases.ts';

/** A value node of a YAML document, after aliases and missing values have been resolved. */
export type YamlValue = Scalar | YAMLMap | YAMLSeq;

/** A parsed YAML document: its root node, its text, and its line positions. */
export interface YamlSource {
  readonly file: string;
  readonly text: string;
  readonly lines: LineCounter;
  readonly root: YamlValue;
  /**
   * Warnings about the parts of the file that its own program ignores. Present only for a
   * {@link DocumentKind.foreign} file.
   */
  readonly ignored?: FileDiagnostic[];
}

/** The kind of document that a file should contain, as error messages describe it. */
export interface DocumentKind {
  /** The document's noun, such as `scenario`. */
  readonly noun: string;
  /** A description of the minimal content, such as `a scenario: at least name and summary`. */
  readonly expected: string;
  /**
   * Whether the file is in another program's format. It may then have unknown keys, anchors, aliases, tags,
   * and further documents.
   */
  readonly foreign?: true;
}

/** The maximum length of a file. It rejects a wrong file, such as a trace or a core dump, before parsing. */
const MAX_CHARACTERS = 256 * 1024;
const MAX_DEPTH = 12;

const FENCE = 'a fence (```)';

/** Parses YAML 1.2 text into a tree with source positions, or returns all its syntax problems. */
export function readYaml(file: string, text: string, kind: DocumentKind): YamlSource | readonly Problem[] {
  const first = { file, line: 1, column: 1, path: '', nearest: null };
  if (text.length > MAX_CHARACTERS) {
    const found = `a file of ${text.length} characters`;
    return [{ ...first, found, expected: `a ${kind.noun} of at most ${MAX_CHARACTERS} characters` }];
  }
  const lines = linesOf(text);
  const deep = tooDeepAt(text);
  if (deep >= 0) {
    const line = text.slice(0, deep).split('\n').length;
    const column = deep - text.lastIndexOf('\n', deep - 1);
    return [
      { ...first, line, column, found: 'values nested too deeply', expected: `at most ${MAX_DEPTH} levels` },
    ];
  }
  // The schema detects duplicate keys, because it can also report the line of the first occurrence.
  const document = parseDocument(text, { prettyErrors: false, uniqueKeys: false });
  const errors = [...document.errors, ...document.warnings];
  const ignored = kind.foreign === true ? errors.filter(isToleratedInForeignFile) : [];
  const problems = errors
    .filter((error) => !ignored.includes(error))
    .map((error) => syntaxProblem(file, text, lines, error, kind));
  if (problems.length > 0) {
    const cause = problems.find(({ found }) => found === FENCE) ?? pastedTextProblem(file, text, isValidYaml);
    return cause === null ? problems : [cause];
  }
  const root: Node | null = document.contents;
  if (root === null || (isScalar(root) && root.value === null)) {
    return [{ ...first, found: 'an empty file', expected: kind.expected }];
  }
  const source = { file, text, lines };
  const report: Report = (node, found, expected) => {
    const { line, col } = lines.linePos(node.range?.[0] ?? 0);
    problems.push({ file, line, column: col, path: '', found, expected, nearest: null });
  };
  if (kind.foreign === true) resolveAliases(root, report);
  if (problems.length === 0) checkFeatures(root, 0, kind, report);
  if (problems.length > 0 || isAlias(root)) return problems;
  if (kind.foreign !== true) return { ...source, root };
  const further = ignored.filter(({ code }) => code === 'MULTIPLE_DOCS');
  return {
    ...source,
    root,
    ignored: further.map(({ pos }) => {
      const { line, col } = lines.linePos(pos[0]);
      return { message: 'only the first document of the file is read', line, column: col };
    }),
  };
}

function isValidYaml(text: string): boolean {
  return (
    tooDeepAt(text) < 0 && parseDocument(text, { prettyErrors: false, uniqueKeys: false }).errors.length === 0
  );
}

/** Describes a syntax error of a document that was parsed elsewhere, in the same words as {@link readYaml}. */
export function syntaxMistakeOf(text: string, error: YAMLError, noun: string): FileDiagnostic {
  const problem = syntaxProblem('', text, linesOf(text), error, { noun });
  return mistakesOf([problem])[0] ?? missing('the mistake of a problem');
}

/** Indexes the line starts of a text. The parser's own index misses some lines after a syntax error. */
function linesOf(text: string): LineCounter {
  const lines = new LineCounter();
  lines.addNewLine(0);
  for (const { index } of text.matchAll(/\n/g)) lines.addNewLine(index + 1);
  return lines;
}

/** Whether a YAML error is tolerated in another program's file: a further document, or an unknown tag. */
function isToleratedInForeignFile({ code }: YAMLError): boolean {
  return code === 'MULTIPLE_DOCS' || code === 'TAG_RESOLVE_FAILED';
}

function syntaxProblem(
  file: string,
  text: string,
  lines: LineCounter,
  error: YAMLError,
  kind: Pick<DocumentKind, 'noun'>,
): Problem {
  const { line, col } = lines.linePos(error.pos[0]);
  const position = { file, line, column: col, path: '' };
  if (error.code === 'MULTIPLE_DOCS') {
    return { ...position, found: 'a second document', expected: `one ${kind.noun} in a file`, nearest: null };
  }
  if (/^\s*```/m.test(text.slice(error.pos[0]))) {
    const expected = `the ${kind.noun} alone, without the fences of Markdown`;
    return { ...position, found: FENCE, expected, nearest: null };
  }
  if (error.code === 'BAD_SCALAR_START' && text[error.pos[0]] === '@') {
    const word = /^@[\w-]*/.exec(text.slice(error.pos[0]))?.[0] ?? '@';
    const expected = 'quotation marks around a word that begins with @ (YAML reserves that sign)';
    return { ...position, found: word, expected, nearest: `"${word}"` };
  }
  if (error.message.startsWith('Nested mappings are not allowed in compact mappings')) {
    const expected = 'one value: text that contains a colon and a space needs quotation marks';
    return { ...position, found: 'a second colon in a line', expected, nearest: null };
  }
  return {
    ...position,
    found: `invalid YAML (${normalizeMessage(error.message)})`,
    expected: `valid YAML 1.2${lookAlikeNear(text, error.pos[0], lines)}`,
    nearest: null,
  };
}

/**
 * Returns a hint about a look-alike character that may have caused a syntax error, in the line of the error
 * or the previous line.
 */
function lookAlikeNear(text: string, offset: number, lines: LineCounter): string {
  const start = text.lastIndexOf('\n', offset - 1) + 1;
  const end = text.indexOf('\n', offset);
  const there = lookAlikeBetween(text, start, end < 0 ? text.length : end, lines);
  return there === '' ? lookAlikeBetween(text, text.lastIndexOf('\n', start - 2) + 1, start, lines) : there;
}

/**
 * Returns a hint about a Unicode look-alike of an ASCII character in part of a text, with its position, or an
 * empty string.
 */
export function lookAlikeBetween(text: string, from: number, to: number, lines: LineCounter): string {
  const found = lookAlikeIn(text.slice(from, to).replace(/(^|\s)#.*/, ''));
  if (found === null) return '';
  const { line, col } = lines.linePos(from + found.offset);
  return ` (${line}:${col} is ${found.name}: write ${found.plain})`;
}

function normalizeMessage(message: string): string {
  return message.replace(/\s+/g, ' ').replace(/[.:]+$/, '');
}

/** Reports the YAML features that these files must not use: aliases, anchors, tags and deep nesting. */
function checkFeatures(node: unknown, depth: number, kind: DocumentKind, report: Report): void {
  const { noun, foreign } = kind;
  if (isAlias(node)) {
    report(node, `the alias *${node.source}`, `the value itself: a ${noun} has no anchors and aliases`);
    return;
  }
  if (!isScalar(node) && !isMap(node) && !isSeq(node)) return;
  if (node.anchor !== undefined && foreign !== true) {
    report(node, `the anchor &${node.anchor}`, `the value alone: a ${noun} has no anchors and aliases`);
  }
  if (node.tag !== undefined && foreign !== true) {
    report(node, `the tag ${node.tag}`, `the value alone: a ${noun} has no tags`);
  }
  if (depth > MAX_DEPTH) {
    report(node, 'values nested too deeply', `at most ${MAX_DEPTH} levels`);
    return;
  }
  if (isMap(node)) {
    for (const pair of node.items) {
      checkFeatures(pair.key, depth + 1, kind, report);
      checkFeatures(pair.value, depth + 1, kind, report);
    }
  } else if (isSeq(node)) {
    for (const item of node.items) checkFeatures(item, depth + 1, kind, report);
  }
}
