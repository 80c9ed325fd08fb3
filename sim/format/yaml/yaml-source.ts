import { LineCounter, isAlias, isMap, isScalar, isSeq, parseDocument } from 'yaml';
import type { Node, Scalar, YAMLError, YAMLMap, YAMLSeq } from 'yaml';
import { lookAlikeIn } from '../../index.ts';
import type { FileMistake } from '../../index.ts';
import { tooDeepAt } from './nesting.ts';
import type { Problem } from './problem.ts';
import { resolveAliases } from './resolve-aliases.ts';
import type { Report } from './resolve-aliases.ts';

/** A value of the document: aliases and absent values have been dealt with. */
export type Found = Scalar | YAMLMap | YAMLSeq;

/** A document that was read: its top value, and where things stand. */
export interface YamlSource {
  readonly file: string;
  readonly text: string;
  readonly lines: LineCounter;
  readonly root: Found;
  /** What another program ignores in its file; absent where nothing is: see {@link DocumentKind.foreign}. */
  readonly ignored?: FileMistake[];
}

/** What a file is to hold, in words. */
export interface DocumentKind {
  /** `scenario` */
  readonly noun: string;
  /** `a scenario: at least name and summary` */
  readonly expected: string;
  /** The file is another program's: it may have unknown keys, anchors, aliases, tags, and documents behind the first. */
  readonly foreign?: true;
}

/** No such file is longer; it keeps a mistaken path (a trace, a core dump) from being taken for one. */
const MAX_CHARACTERS = 256 * 1024;
const MAX_DEPTH = 12;

/** Reads YAML 1.2 text into a tree that knows its positions, or says everything that is wrong with it as YAML. */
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
  // Keys that occur twice are found by the reader, which can say where the first one stands.
  const document = parseDocument(text, { prettyErrors: false, uniqueKeys: false });
  const faults = [...document.errors, ...document.warnings];
  const ignored = kind.foreign === true ? faults.filter(isForeign) : [];
  const problems = faults
    .filter((fault) => !ignored.includes(fault))
    .map((error) => syntaxProblem(file, text, lines, error, kind));
  if (problems.length > 0) return problems;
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
  if (problems.length === 0) walk(root, 0, kind, report);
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

/** Where the lines begin. The parser would tell, too, but misses some behind a mistake. */
function linesOf(text: string): LineCounter {
  const lines = new LineCounter();
  lines.addNewLine(0);
  for (const { index } of text.matchAll(/\n/g)) lines.addNewLine(index + 1);
  return lines;
}

/** What YAML allows and a file of another program may have. */
function isForeign({ code }: YAMLError): boolean {
  return code === 'MULTIPLE_DOCS' || code === 'TAG_RESOLVE_FAILED';
}

function syntaxProblem(
  file: string,
  text: string,
  lines: LineCounter,
  error: YAMLError,
  kind: DocumentKind,
): Problem {
  const { line, col } = lines.linePos(error.pos[0]);
  const position = { file, line, column: col, path: '' };
  if (error.code === 'MULTIPLE_DOCS') {
    return { ...position, found: 'a second document', expected: `one ${kind.noun} in a file`, nearest: null };
  }
  if (/^\s*```/m.test(text.slice(error.pos[0]))) {
    const expected = `the ${kind.noun} alone, without the fences of Markdown`;
    return { ...position, found: 'a fence (```)', expected, nearest: null };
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
    found: `invalid YAML (${sentence(error.message)})`,
    expected: `valid YAML 1.2${lookAlikeNear(text, error.pos[0], lines)}`,
    nearest: null,
  };
}

/** A character that may be why a text is no YAML: in the line where the parser gives up, or in the one before. */
function lookAlikeNear(text: string, offset: number, lines: LineCounter): string {
  const start = text.lastIndexOf('\n', offset - 1) + 1;
  const end = text.indexOf('\n', offset);
  const there = lookAlikeBetween(text, start, end < 0 ? text.length : end, lines);
  return there === '' ? lookAlikeBetween(text, text.lastIndexOf('\n', start - 2) + 1, start, lines) : there;
}

/** What looks like a plain character in a part of a text and is another one, with its position; empty if nothing does. */
export function lookAlikeBetween(text: string, from: number, to: number, lines: LineCounter): string {
  const found = lookAlikeIn(text.slice(from, to).replace(/(^|\s)#.*/, ''));
  if (found === null) return '';
  const { line, col } = lines.linePos(from + found.offset);
  return ` (${line}:${col} is ${found.name}: write ${found.plain})`;
}

function sentence(message: string): string {
  return message.replace(/\s+/g, ' ').replace(/[.:]+$/, '');
}

/** Reports what YAML allows and such a file does not: aliases, anchors, tags, deep nesting. */
function walk(node: unknown, depth: number, kind: DocumentKind, report: Report): void {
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
      walk(pair.key, depth + 1, kind, report);
      walk(pair.value, depth + 1, kind, report);
    }
  } else if (isSeq(node)) {
    for (const item of node.items) walk(item, depth + 1, kind, report);
  }
}
