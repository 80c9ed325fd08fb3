import { isAlias, isMap, isScalar, isSeq, visit } from 'yaml';
import type { Document, Node, Pair } from 'yaml';
import { linesOf, positionAt, tokensOf } from '../../../sim/format/yaml/load-yaml.ts';
import type { YamlToken } from '../../../sim/format/yaml/load-yaml.ts';
import { parseForeign } from '../../../sim/format/yaml/foreign-yaml.ts';
import type { FileDiagnostic } from '../../../sim/index.ts';
import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import { refusedTabs } from './go-tabs.ts';
import { plainValue } from './go-value.ts';
import { encodingOf } from './stored-encoding.ts';

/*
 * OpenZiti reads its file with gopkg.in/yaml.v2, which follows YAML 1.1, whereas Lockstep's parser follows YAML 1.2.
 * These are the differences that `go-syntax.long.test.ts` finds between the two.
 */

/** A part of a file that OpenZiti refuses, or reads differently. */
export interface SyntaxFinding extends FileDiagnostic {
  readonly isRefused: boolean;
}

interface Difference {
  readonly offset: number;
  /** The part, and what to write in its place. */
  readonly text: string;
  readonly isRefused: boolean;
}

const UNPRINTABLE = /[^\t\n\r\x20-\x7E\x85\xA0-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu;

/** The characters that only YAML 1.1 takes for the end of a line, or that Lockstep's parser does not. */
const OTHER_LINE_BREAK = /[\x85\u2028\u2029]|\r(?!\n)/g;

/** By standard tag: the types of plain values that it accepts. */
const TYPES_OF_TAGS: ReadonlyMap<string, readonly string[]> = new Map([
  ['int', ['int']],
  ['float', ['int', 'float']],
  ['bool', ['bool']],
  ['null', ['nil']],
]);

const refused = (offset: number, text: string): Difference => ({ offset, text, isRefused: true });
const misread = (offset: number, text: string): Difference => ({ offset, text, isRefused: false });

/**
 * Returns the parts of a valid YAML text that OpenZiti refuses or reads differently, the first of each kind. `bytes` is
 * the file that the text was decoded from.
 */
export function goSyntaxFindings(original: string, bytes?: Uint8Array): readonly SyntaxFinding[] {
  const { text, document } = parseForeign(original);
  const tokens = tokensOf(text);
  const all = [
    ...(bytes === undefined ? [] : inEncoding(original, bytes)),
    ...inCharacters(original),
    ...refusedTabs(original, tokens, document).map((at) => refused(at, 'a tab here: write spaces')),
    ...inTokens(text, tokens),
    ...inNodes(original, document),
  ];
  const lines = linesOf(original);
  return groupBy(all, (each) => each.text)
    .map(([first]) => first)
    .sort((a, b) => a.offset - b.offset)
    .map(({ offset, text: part, isRefused }) => ({
      message: `OpenZiti's YAML parser ${isRefused ? 'refuses' : 'may refuse or misread'} ${part}`,
      ...positionAt(lines, offset),
      incomplete: true,
      isRefused,
    }));
}

function* inEncoding(text: string, bytes: Uint8Array): Generator<Difference> {
  const encoding = encodingOf(bytes);
  if (encoding === 'UTF-16') yield refused(0, 'UTF-16 without a byte order mark: save the file as UTF-8');
  if (encoding.endsWith('UTF-16')) return;
  // Decoding replaces each invalid sequence with U+FFFD, which a file may also contain.
  const written = bytes.filter(
    (byte, at) => byte === 0xef && bytes[at + 1] === 0xbf && bytes[at + 2] === 0xbd,
  );
  if (text.split('\uFFFD').length - 1 > written.length)
    yield refused(text.indexOf('\uFFFD'), 'a character that is not in UTF-8: save the file as UTF-8');
}

function* inCharacters(text: string): Generator<Difference> {
  const nameOf = (character: string): string =>
    `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;
  for (const { 0: found, index } of text.matchAll(UNPRINTABLE))
    yield refused(index, `the invisible character ${nameOf(found)}: remove it`);
  for (const { 0: found, index } of text.matchAll(OTHER_LINE_BREAK))
    yield misread(index, `the character ${nameOf(found)}, which ends a line for it: write a line feed`);
}

function* inTokens(text: string, tokens: readonly YamlToken[]): Generator<Difference> {
  for (const { type, source, offset, isInFlow } of tokens) {
    if ((type === 'anchor' || type === 'alias') && !/^.[\w-]+$/.test(source))
      yield refused(offset, 'this name of an anchor: use only ASCII letters, digits, _ and -');
    if (type === 'directive-line' && !/^%(?:YAML[ \t]+1\.1|TAG[ \t].*)[ \t]*$/.test(source))
      yield refused(offset, 'this directive: remove the line');
    if (type === 'double-quoted-scalar')
      for (const { 0: escape, index } of source.matchAll(/\\./gs))
        if (escape === '\\/') yield refused(offset + index, 'the escape \\/: write / alone');
    if (type === 'scalar' && isInFlow && /^:|\?/.test(source))
      yield misread(
        offset,
        'a ? or a leading : between brackets or braces: put the value in quotation marks',
      );
    if (type === 'map-value-ind' && isInFlow && /^[^\s"']:[,[\]{}]/.test(text.slice(offset - 1, offset + 2)))
      yield misread(offset, 'a colon without a space after it: add the space');
  }
}

function inNodes(text: string, document: Document): readonly Difference[] {
  const found: Difference[] = [];
  const offsetOf = (node: unknown): number => (node as Node | null)?.range?.[0] ?? 0;
  visit(document, {
    Map(_key, { items, flow }) {
      for (const [at, { key, value }] of items.entries()) {
        if (isMap(key) || isSeq(key)) found.push(refused(offsetOf(key), 'a key that is a list or a mapping'));
        if (isScalar(key) && key.source === '' && key.type === 'PLAIN')
          found.push(misread(offsetOf(key), 'an empty key: remove it'));
        if (flow === true && value !== null && spansLines(text, key))
          found.push(misread(offsetOf(key), 'a key whose colon is on a later line: write both on one'));
        if (!isMerge(key)) continue;
        const earlier = new Set(items.slice(0, at).flatMap((pair) => namesIn(pair, document)));
        const name = namesIn({ key, value }, document).find((each) => earlier.has(each));
        if (name !== undefined)
          found.push(
            misread(offsetOf(key), `this <<, which it lets override the earlier key ${name}: write << first`),
          );
      }
    },
    Scalar(_key, node) {
      const tag = node.tag?.replace('tag:yaml.org,2002:', '') ?? '';
      if (TYPES_OF_TAGS.get(tag)?.includes(plainValue(node.source ?? '').type) === false)
        found.push(refused(offsetOf(node), `the tag !!${tag} on this value: remove the tag`));
    },
  });
  return found;
}

/** Whether a line ends between the start of a key, or its anchor or tag, and its colon. */
function spansLines(text: string, key: unknown): boolean {
  if (!isScalar(key) || !key.range) return false;
  const [start, end] = key.range;
  const hasProperty = key.anchor !== undefined || key.tag !== undefined;
  const isFirstInLine = text.slice(text.lastIndexOf('\n', start) + 1, start).trim() === '';
  return (
    (hasProperty && isFirstInLine) ||
    /[\n#]/.test(text.slice(end, text.indexOf(':', end))) ||
    text.slice(start, end).includes('\n')
  );
}

function isMerge(key: unknown): boolean {
  return isScalar(key) && key.value === '<<' && key.type === 'PLAIN';
}

/** Returns the keys that an entry of a mapping sets: its own, or those that it merges. */
function namesIn({ key, value }: Pick<Pair, 'key' | 'value'>, document: Document): readonly string[] {
  if (!isMerge(key)) return isScalar(key) ? [String(key.value)] : [];
  return (isSeq(value) ? value.items : [value])
    .map((each) => (isAlias(each) ? each.resolve(document) : each))
    .flatMap((map) => (isMap(map) ? map.items.flatMap((pair) => namesIn(pair, document)) : []));
}
