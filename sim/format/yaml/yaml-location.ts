import { isMap, isScalar, isSeq } from 'yaml';
import type { Node } from 'yaml';
import type { Problem } from './problem.ts';
import type { YamlValue, YamlSource } from './yaml-source.ts';
import { lookAlikeBetween } from './syntax-problem.ts';

/**
 * A reference to a node or property in a file. It can be resolved only after the whole file has been parsed.
 */
export interface NameReference {
  /** `located` is a node in a region, and `side` is a node or a region in a partition. */
  readonly of: 'member' | 'node' | 'asker' | 'located' | 'side' | 'property';
  readonly name: string;
  readonly node: Node;
  readonly place: YamlLocation;
}

/** The maximum number of source characters that an error message quotes. */
const QUOTED_LENGTH = 40;

/**
 * A location in a YAML document during parsing, with the shared lists that collect the document's problems
 * and references.
 */
export class YamlLocation {
  readonly source: YamlSource;
  /** The path from the root, such as `faults[2].isolate`. It is empty at the root. */
  readonly path: string;
  readonly problems: Problem[];
  readonly references: NameReference[];

  constructor(source: YamlSource, path: string, problems: Problem[], references: NameReference[]) {
    this.source = source;
    this.path = path;
    this.problems = problems;
    this.references = references;
  }

  /** Returns the location of a key's value in the mapping at this location. */
  key(key: string): YamlLocation {
    const path = this.path === '' ? key : `${this.path}.${key}`;
    return new YamlLocation(this.source, path, this.problems, this.references);
  }

  /** Returns the location of an item in the list at this location. */
  item(index: number): YamlLocation {
    return new YamlLocation(this.source, `${this.path}[${index}]`, this.problems, this.references);
  }

  /** Records a problem at a YAML node. `found` defaults to a quotation of the node's source. */
  report(node: Node, problem: { found?: string; expected: string; nearest?: string | null }): void {
    const offset = node.range?.[0] ?? 0;
    const { line, col } = this.source.lines.linePos(offset);
    this.problems.push({
      file: this.source.file,
      line,
      column: col,
      path: this.path,
      found: problem.found ?? this.quote(node),
      expected: `${problem.expected}${this.lookAlikes(node)}`,
      nearest: problem.nearest ?? null,
    });
  }

  /** Records a warning that the program which owns the file format ignores this node. */
  ignore(node: Node, message: string): void {
    const { line, col } = this.source.lines.linePos(node.range?.[0] ?? 0);
    const where = this.path === '' ? '' : `${this.path}: `;
    this.source.ignored?.push({ message: `${where}${message}${this.lookAlikes(node)}`, line, column: col });
  }

  /**
   * Removes the problems recorded at a node's position, so that a more specific one can replace them. Returns
   * whether there were any.
   */
  retract(node: Node): boolean {
    const { line, col } = this.source.lines.linePos(node.range?.[0] ?? 0);
    const before = this.problems.length;
    for (let i = before - 1; i >= 0; i--) {
      const problem = this.problems[i];
      if (problem?.line === line && problem.column === col) this.problems.splice(i, 1);
    }
    return this.problems.length < before;
  }

  /** Records a name to resolve after the whole file has been parsed. */
  addReference(of: NameReference['of'], name: string, node: Node): void {
    this.references.push({ of, name, node, place: this });
  }

  /**
   * Returns a hint about a Unicode look-alike of an ASCII character in a scalar, with its position, or an
   * empty string.
   */
  private lookAlikes(node: Node): string {
    if (!isScalar(node) || node.range === null || node.range === undefined) return '';
    const [from, to] = node.range;
    return lookAlikeBetween(this.source.text, from, to, this.source.lines);
  }

  /** Describes a node briefly for an error message: its kind, or its truncated source text. */
  quote(node: Node): string {
    if (isMap(node)) return node.items.length === 0 ? 'an empty mapping' : 'a mapping';
    if (isSeq(node)) return node.items.length === 0 ? 'an empty list' : 'a list';
    const [from, to] = node.range ?? [0, 0];
    const text = this.source.text.slice(from, to);
    if (text === '') return 'nothing';
    const line = text.replace(/\s+/g, ' ');
    return line.length > QUOTED_LENGTH ? `${line.slice(0, QUOTED_LENGTH)}…` : line;
  }
}

/** Returns the text of a scalar as it was written, or null if the node is not a scalar. */
export function writtenText(node: YamlValue): string | null {
  if (!isScalar(node)) return null;
  if (typeof node.value === 'string') return node.value;
  return node.source ?? null;
}
