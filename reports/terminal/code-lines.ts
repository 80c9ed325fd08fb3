import { moment } from '../../sim/format/text/number-format.ts';
import type { CodeLine } from '../failure/chain-steps.ts';
import { TERMINAL_WIDTH, truncate } from './columns.ts';
import type { Paint } from './paint.ts';

/**
 * The source lines behind a causal chain, after an empty line. A location is never wrapped, so that it can be clicked.
 * `isOverdue` says that the failure is something that never happened, whose code cannot be among the lines that ran.
 */
export function codeLines(code: readonly CodeLine[], paint: Paint, isOverdue = false): string[] {
  if (code.length === 0) return [];
  const nameWidth = Math.max(...code.map(({ node }) => node.length));
  const rows = code.flatMap(({ at, node, file, line, inFunction, action }) => {
    const [time, location] = [moment(at), `${file}:${line}`];
    const text = inFunction === undefined ? action : `${inFunction}() ${action}`.trimEnd();
    const indent = ' '.repeat(`  ${time}  `.length + nameWidth + 2);
    const start = `  ${paint.dim(time)}  ${node.padEnd(nameWidth)}  ${location}`;
    return `${indent}${location}  ${text}`.length <= TERMINAL_WIDTH
      ? [`${start}  ${text}`]
      : [start, truncate(`${indent}  ${text}`, TERMINAL_WIDTH)];
  });
  const title = isOverdue
    ? 'Code that ran before the wait; the step that is missing may belong elsewhere'
    : 'Code that ran in these steps, most relevant first';
  return ['', `  ${paint.bold(title)}`, ...rows];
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
