import { isAlias, isMap, isScalar, isSeq } from 'yaml';
import type { LineCounter, Node, Scalar, YAMLError, YAMLMap, YAMLSeq } from 'yaml';
import type { FileDiagnostic } from '../../index.ts';
import { parseForeign } from './foreign-yaml.ts';
import { tooDeepAt } from './nesting.ts';
import { pastedTextProblem } from './pasted-text.ts';
import type { Problem } from './problem.ts';
import { resolveAliases } from './resolve-aliases.ts';
import type { Report } from './resolve-aliases.ts';
import { linesOf, parseYaml } from './load-yaml.ts';
import { FENCE, syntaxProblem } from './syntax-problem.ts';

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

const PARSER_OPTIONS = { allowsDuplicates: true, keepsMergeKeys: true };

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
  const document = kind.foreign === true ? parseForeign(text).document : parseYaml(text, PARSER_OPTIONS);
  const errors = [...document.errors, ...document.warnings];
  const ignored = kind.foreign === true ? errors.filter(isToleratedInForeignFile) : [];
  const problems = errors
    .filter((error) => !ignored.includes(error))
    .map((error) => syntaxProblem(file, text, lines, error, kind.noun));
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
  return tooDeepAt(text) < 0 && parseYaml(text, PARSER_OPTIONS).errors.length === 0;
}

/** Whether a YAML error is tolerated in another program's file: a further document, or an unknown tag. */
function isToleratedInForeignFile({ code }: YAMLError): boolean {
  return code === 'MULTIPLE_DOCS' || code === 'TAG_RESOLVE_FAILED';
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
