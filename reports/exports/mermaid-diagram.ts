import { formatCount, moment } from '../../sim/format/text/number-format.ts';
import type { DecodedRun } from '../page/decoded-run.ts';

/** GitHub and GitLab draw no longer diagram. */
export const MAX_CHARACTERS = 50_000;

/** Longest text of one arrow or note, longest name, and longest opening of a line: `  Note over n100,n101: `. */
const MAX_TEXT_LENGTH = 120;
const MAX_NAME_LENGTH = 40;
const MAX_STARTUP_LENGTH = 24;

/** Room for the line that says what was left out. */
const RESERVED = 200;

/** A run as a sequence diagram in Mermaid's language, which GitHub draws in issues. Of a long run it has the end. */
export function mermaidDiagram(run: DecodedRun): string {
  const names = run.nodes.map(({ name }, node) => `  participant n${node} as ${text(name, MAX_NAME_LENGTH)}`);
  let left = MAX_CHARACTERS - RESERVED - names.reduce((sum, line) => sum + line.length + 1, 0);
  const told: { readonly node: number; readonly from: number; readonly words: string }[] = [];
  let first = run.eventCount;
  for (; first > 0; first -= 1) {
    const line = lineOf(run, first);
    left -= line.words.length + MAX_STARTUP_LENGTH;
    if (left < 0) break;
    told.push(line);
  }
  const used = [...new Set(told.flatMap(({ node, from }) => [node, from]))].filter((node) => node >= 0);
  const shown = used.length === 0 ? [...run.nodes.keys()] : used;
  const all = `n${Math.min(...shown)},n${Math.max(...shown)}`;
  const lines = told.reverse().map(({ node, from, words }) => {
    if (node < 0) return `  Note over ${all}: ${words}`;
    return from < 0 ? `  Note over n${node}: ${words}` : `  n${from}->>n${node}: ${words}`;
  });
  const omitted = first === 0 ? [] : [`  Note over ${all}: after ${text(formatCount(first, 'other event'))}`];
  return [
    'sequenceDiagram',
    ...names.filter((_, node) => shown.includes(node)),
    ...omitted,
    ...lines,
    '',
  ].join('\n');
}

/** `from`: the sender; -1 if it is no message from another node. */
function lineOf(
  run: DecodedRun,
  n: number,
): { readonly node: number; readonly from: number; readonly words: string } {
  const { at, node, from, kind, text: what, effects } = run.event(n);
  const told = [what, ...effects.filter((effect) => effect !== 'saves')].join('; ');
  const words = text(`${moment(at)} ${kind === 'fault' ? 'fault: ' : ''}${told}`);
  return { node, from: from === node ? -1 : from, words };
}

/** A text in which nothing means anything to Mermaid or to HTML. */
function text(words: string, longest = MAX_TEXT_LENGTH): string {
  const short = words.length > longest ? `${words.slice(0, longest - 1)}…` : words;
  return short
    .replace(/\s+/g, ' ')
    .replace(/[^\p{L}\p{N} .,:()'/+=_…·→µ-]/gu, (sign) => `#${sign.codePointAt(0) ?? 0};`)
    .replace(/\bend\b/gi, (word) => `${word.slice(0, 2)}#${word.codePointAt(2) ?? 0};`);
}
