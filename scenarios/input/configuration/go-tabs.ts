import { visit } from 'yaml';
import type { Document } from 'yaml';
import type { YamlToken } from '../../../sim/format/yaml/load-yaml.ts';

/** Matches the first tab in the indentation of a line, or after the dash of a list's item. */
const LEADING_TAB = /^(?: *[-?](?=[ \t]))* *\t/gm;

/** Returns the offsets of the tabs that yaml.v2 refuses. Unlike YAML 1.2, it refuses most on blank lines and before comments. */
export function refusedTabs(
  text: string,
  tokens: readonly YamlToken[],
  document: Document,
): readonly number[] {
  const solid = tokens.filter(({ type }) => type !== 'space' && type !== 'newline');
  const blocks = blocksOf(text, document);
  let next = 0;
  return [...text.matchAll(LEADING_TAB)].flatMap(({ 0: start, index }) => {
    const column = start.length - 1;
    const tab = index + column;
    while ((solid[next]?.offset ?? Infinity) <= tab) next += 1;
    const last = solid[next - 1];
    if (last === undefined) return [tab];
    const isInside = tab < last.offset + last.source.length;
    // A plain value may continue on the next line, so the parser skips a tab that is indented enough for that.
    if (last.type === 'scalar')
      return column >
        (blocks.findLast(({ offset, end }) => offset <= last.offset && last.offset < end)?.column ?? -1)
        ? []
        : [tab];
    if (last.type === 'block-scalar' && isInside) {
      // The first line with content sets the indentation of a block, unless its header states that.
      const isStated = /\d/.test(
        solid.slice(0, next).findLast(({ type }) => type === 'block-scalar-header')?.source ?? '',
      );
      const [, spaces] = /^( *)\S/m.exec(text.slice(last.offset, index)) ?? [];
      return isStated || (spaces !== undefined && column >= spaces.length) ? [] : [tab];
    }
    return isInside || solid[next]?.isInFlow === true ? [] : [tab];
  });
}

/** Returns the mappings and lists without brackets, the outer ones first. */
function blocksOf(
  text: string,
  document: Document,
): readonly { readonly offset: number; readonly end: number; readonly column: number }[] {
  const blocks: { offset: number; end: number; column: number }[] = [];
  visit(document, {
    Collection(_key, { flow, range }) {
      if (flow === true || !range) return;
      const [offset, end] = range;
      blocks.push({ offset, end, column: offset - text.lastIndexOf('\n', offset) - 1 });
    },
  });
  return blocks;
}
