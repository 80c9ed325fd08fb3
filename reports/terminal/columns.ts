import { stripVTControlCharacters } from 'node:util';
import type { Cell, Column, Ink } from '../../sim/index.ts';
import { CI_COMMAND, inlineText } from '../text/inline-text.ts';

export type { Cell, Column };

/** Space between two columns. */
const GAP = '  ';

/**
 * Lays out rows in columns as wide as their content, indented by two spaces. A cell wraps if it exceeds its
 * column's maximum width. No line has trailing spaces.
 */
export function columns(
  layout: readonly Column[],
  rows: readonly (readonly Cell[])[],
  paintTitle: Ink,
): string[] {
  const titles = layout.map(({ title }): Cell => ({ text: title, paint: paintTitle }));
  const titled = titles.every((title) => textOf(title) === '') ? [...rows] : [titles, ...rows];
  const broken = titled.map((row) => layout.map((column, i) => wrapCell(row[i] ?? '', column)));
  const widths = layout.map((_, i) => {
    let widest = 0;
    for (const row of broken) for (const cell of row[i] ?? []) widest = Math.max(widest, length(cell));
    return widest;
  });
  return broken.flatMap((row) => {
    const height = Math.max(1, ...row.map((cell) => cell.length));
    return Array.from({ length: height }, (_, line) => {
      const cells = layout.map((column, i) => padCell(row[i]?.[line] ?? '', column, widths[i] ?? 0));
      return `  ${cells.join(GAP)}`.trimEnd();
    });
  });
}

/** The maximum width of a value in `facts`. */
const FACT_WIDTH = 86;

/**
 * Lays out names on the left and their values on the right. With `copied`, values such as commands are not
 * wrapped.
 */
export function facts(
  rows: readonly (readonly [name: string, text: string])[],
  paintName: Ink,
  use: 'read' | 'copied' = 'read',
): string[] {
  const layout: Column[] = [
    { title: '', align: 'left' },
    { title: '', align: 'left', ...(use === 'read' ? { maxWidth: FACT_WIDTH } : {}) },
  ];
  const cells = rows.map(([name, text]): Cell[] => [{ text: name, paint: paintName }, text]);
  return columns(layout, cells, paintName);
}

/** Breaks a text at spaces into lines of at most `width`; a longer word stands alone, in full. */
export function wrapped(text: string, width: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of inlineText(text).split(' ')) {
    if (line !== '' && word !== '' && !CI_COMMAND.test(word) && line.length + 1 + word.length > width) {
      lines.push(line);
      line = word;
    } else {
      line = line === '' ? word : `${line} ${word}`;
    }
  }
  return [...lines, line];
}

/** Breaks a text as {@link wrapped} does; the lines after the first are indented by two. */
export function wrapHanging(text: string, width: number): string[] {
  const [first = '', ...rest] = wrapped(text, width);
  return rest.length === 0
    ? [first]
    : [first, ...wrapped(rest.join(' '), width - 2).map((line) => `  ${line}`)];
}

/** Joins the lines that {@link wrapHanging} has broken, for a page that wraps them itself. */
export function unwrapped(lines: readonly string[]): string[] {
  return lines.length === 0
    ? []
    : lines
        .join('\n')
        .replace(/\n {2,}/g, ' ')
        .split('\n');
}

/** Width of a terminal that every line of a summary fits into, but for commands and paths. */
export const TERMINAL_WIDTH = 80;

/** Wraps a coloured line after commas if it is too wide. Continuation lines are indented by two spaces. */
export function wrapAtCommas(line: string, width = TERMINAL_WIDTH): string[] {
  const lines: string[] = [];
  for (const part of line.split(/(?<=,) /)) {
    const last = lines.at(-1);
    if (last === undefined) lines.push(part);
    else if (stripVTControlCharacters(`${last} ${part}`).length > width) lines.push(`  ${part}`);
    else lines[lines.length - 1] = `${last} ${part}`;
  }
  return lines;
}

/** Formats a coloured title followed by its subject, which moves to a second line if both do not fit. */
export function formatHeading(title: string, about: string): string[] {
  const line = `${title}  ${about}`;
  return stripVTControlCharacters(line).length > TERMINAL_WIDTH ? [title, `  ${about}`] : [line];
}

/** Truncates a text to `width` characters, ending it with an ellipsis. */
export function truncate(text: string, width: number): string {
  const signs = [...text];
  return signs.length <= width
    ? text
    : `${signs
        .slice(0, width - 1)
        .join('')
        .trimEnd()}…`;
}

/** Wraps a text into at most `maxLines` lines, and truncates the last one if necessary. JSON breaks after commas. */
export function wrapToLines(maxLines: number, text: string, width: number): string[] {
  const part = new RegExp(`.{1,${width}}$|.{1,${width - 1}},|.+`, 'gu');
  const lines = wrapped(text, width).flatMap((line) =>
    (line.match(part) ?? [line]).map((piece, at, all) => (at === all.length - 1 ? `${piece} ` : piece)),
  );
  const shown =
    lines.length > maxLines ? [...lines.slice(0, maxLines - 1), lines.slice(maxLines - 1).join('')] : lines;
  return shown.map((line) => truncate(line.replace(/ $/, ''), width));
}

function wrapCell(cell: Cell, { maxWidth }: Column): Cell[] {
  if (maxWidth === undefined) return [cell];
  const lines = wrapped(textOf(cell), maxWidth);
  return typeof cell === 'string' ? lines : lines.map((text) => ({ text, paint: cell.paint }));
}

function padCell(cell: Cell, { align }: Column, width: number): string {
  const text = textOf(cell);
  const space = ' '.repeat(width - length(cell));
  const painted = typeof cell === 'string' || text === '' ? text : cell.paint(text);
  return align === 'left' ? `${painted}${space}` : `${space}${painted}`;
}

function textOf(cell: Cell): string {
  return typeof cell === 'string' ? cell : cell.text;
}

function length(cell: Cell): number {
  return [...textOf(cell)].length;
}
