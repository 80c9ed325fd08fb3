import { moment } from '../../sim/format/text/number-format.ts';
import type { CodeLine } from '../failure/code-line.ts';
import { TERMINAL_WIDTH, truncate } from './columns.ts';
import type { Paint } from './paint.ts';

/** The heading of the source lines behind a causal chain. */
export const CODE_TITLE = 'Code that ran in these steps, most relevant first';

/** The source lines behind a causal chain, after an empty line. */
export function codeLines(code: readonly CodeLine[], paint: Paint): string[] {
  if (code.length === 0) return [];
  const nameWidth = Math.max(...code.map(({ node }) => node.length));
  const rows = code.flatMap((line) => {
    const time = moment(line.at);
    const start = `  ${paint.dim(time)}  ${line.node.padEnd(nameWidth)}  `;
    return locationLines(line, start, ' '.repeat(`  ${time}  `.length + nameWidth + 2));
  });
  return ['', `  ${paint.bold(CODE_TITLE)}`, ...rows];
}

/**
 * Formats a source line with what it did, after `start`. `indent` is as wide as that. The location is never wrapped, so that
 * it can be clicked.
 */
export function locationLines(
  code: Pick<CodeLine, 'file' | 'line' | 'inFunction' | 'action'>,
  start: string,
  indent: string,
): string[] {
  const location = `${code.file}:${code.line}`;
  const text = formatAction(code);
  return `${indent}${location}  ${text}`.length <= TERMINAL_WIDTH
    ? [`${start}${location}  ${text}`]
    : [`${start}${location}`, truncate(`${indent}  ${text}`, TERMINAL_WIDTH)];
}

/** Formats what a source line did, after the name of its function. */
export function formatAction({ inFunction, action }: Pick<CodeLine, 'inFunction' | 'action'>): string {
  return inFunction === undefined ? action : `${inFunction}() ${action}`.trimEnd();
}

/** The whole stacks behind those source lines that have one, in the order of time and after an empty line. */
export function stackLines(code: readonly CodeLine[], paint: Paint): string[] {
  const rows = code
    .toSorted((a, b) => a.at - b.at)
    .flatMap(({ at, node, file, line, inFunction, callers }) => {
      if (callers === undefined) return [];
      const frames = [`${inFunction} (${file}:${line})`, ...callers];
      return [`  ${paint.dim(moment(at))}  ${node}`, ...frames.map((frame) => `    ${frame}`)];
    });
  return rows.length === 0 ? [] : ['', paint.bold('Stacks of the steps'), ...rows];
}
