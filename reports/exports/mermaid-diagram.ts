import { formatCount, moment } from '../../sim/format/text/number-format.ts';
import type { DecodedRun } from '../page/decoded-run.ts';

/** The maximum size of a Mermaid diagram that GitHub and GitLab render. */
export const MAX_CHARACTERS = 50_000;

/**
 * The maximum lengths of an arrow's or note's text, of a name, and of a line's prefix such as ` Note over
 * n100,n101: `.
 */
const MAX_TEXT_LENGTH = 120;
const MAX_NAME_LENGTH = 40;
const MAX_PREFIX_LENGTH = 24;

/** The characters reserved for the line that counts the omitted events. */
const RESERVED = 200;

/**
 * Formats a run as a Mermaid sequence diagram, which GitHub renders in issues. A long run is truncated to its
 * last events.
 */
export function mermaidDiagram(run: DecodedRun): string {
  const names = run.nodes.map(
    ({ name }, node) => `  participant n${node} as ${escapeLabel(name, MAX_NAME_LENGTH)}`,
  );
  let left = MAX_CHARACTERS - RESERVED - names.reduce((sum, line) => sum + line.length + 1, 0);
  const entries: { readonly node: number; readonly from: number; readonly label: string }[] = [];
  let first = run.eventCount;
  for (; first > 0; first -= 1) {
    const line = lineOf(run, first);
    left -= line.label.length + MAX_PREFIX_LENGTH;
    if (left < 0) break;
    entries.push(line);
  }
  const used = [...new Set(entries.flatMap(({ node, from }) => [node, from]))].filter((node) => node >= 0);
  const shown = used.length === 0 ? [...run.nodes.keys()] : used;
  const all = `n${Math.min(...shown)},n${Math.max(...shown)}`;
  const lines = entries.reverse().map(({ node, from, label }) => {
    if (node < 0) return `  Note over ${all}: ${label}`;
    return from < 0 ? `  Note over n${node}: ${label}` : `  n${from}->>n${node}: ${label}`;
  });
  const omitted =
    first === 0 ? [] : [`  Note over ${all}: after ${escapeLabel(formatCount(first, 'other event'))}`];
  return [
    'sequenceDiagram',
    ...names.filter((_, node) => shown.includes(node)),
    ...omitted,
    ...lines,
    '',
  ].join('\n');
}

/**
 * Returns the node, sender and label of an event's line in the diagram. `from` is -1 unless the event is a
 * message from another node.
 */
function lineOf(
  run: DecodedRun,
  n: number,
): { readonly node: number; readonly from: number; readonly label: string } {
  const { at, node, from, kind, text: what, effects } = run.event(n);
  const description = [what, ...effects.filter((effect) => effect !== 'saves')].join('; ');
  const label = escapeLabel(`${moment(at)} ${kind === 'fault' ? 'fault: ' : ''}${description}`);
  return { node, from: from === node ? -1 : from, label };
}

/** Truncates a text and escapes every character that is special in Mermaid or HTML. */
function escapeLabel(label: string, maxLength = MAX_TEXT_LENGTH): string {
  const short = label.length > maxLength ? `${label.slice(0, maxLength - 1)}…` : label;
  return short
    .replace(/\s+/g, ' ')
    .replace(/[^\p{L}\p{N} .,:()'/+=_…·→µ-]/gu, (sign) => `#${sign.codePointAt(0) ?? 0};`)
    .replace(/\bend\b/gi, (keyword) => `${keyword.slice(0, 2)}#${keyword.codePointAt(2) ?? 0};`);
}
