import { moment } from '../../sim/format/text/number-format.ts';
import type { WaitClue } from '../failure/wait-clue.ts';
import { locationLines } from './code-lines.ts';
import { TERMINAL_WIDTH, wrapped } from './columns.ts';
import type { Paint } from './paint.ts';

/** Formats the clues to where a wait got stuck, each under its title, and after an empty line. */
export function waitLines(clues: readonly WaitClue[], paint: Paint): string[] {
  const nameWidth = Math.max(0, ...clues.flatMap(({ entries }) => entries.map(({ node }) => node.length)));
  return clues.flatMap(({ title, entries }) => [
    '',
    `  ${paint.bold(title)}`,
    ...entries.flatMap(({ at, node, text, line }) => {
      const start = `  ${paint.dim(moment(at))}  ${node.padEnd(nameWidth)}  `;
      const indent = ' '.repeat(`  ${moment(at)}  `.length + nameWidth + 2);
      if (text === undefined) return line === undefined ? [] : locationLines(line, start, indent);
      return [
        ...wrapped(text, TERMINAL_WIDTH - indent.length).map((part, i) => (i === 0 ? start : indent) + part),
        ...(line === undefined ? [] : locationLines(line, '    ', '    ')),
      ];
    }),
  ]);
}

/** Returns the clues with at most `count` entries in all. The last clue gives up its entries first, but each keeps one while there is room. */
export function withFewerEntries(clues: readonly WaitClue[], count: number): readonly WaitClue[] {
  let spare = Math.max(0, count - clues.length);
  return clues.slice(0, count).map(({ title, entries }) => {
    const further = Math.min(spare, entries.length - 1);
    spare -= further;
    return { title, entries: entries.slice(0, 1 + further) };
  });
}
