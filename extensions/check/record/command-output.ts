import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { stripVTControlCharacters } from 'node:util';
import { MIGRATION_OUTPUT } from '../../programs/api/sandbox.ts';
import { shellQuote } from '../../../reports/index.ts';
import type { Host } from '../../../runner/host/host.ts';

const STACK_FRAME = /^\s+at /;

/** Returns a command as a line for the shell. A single argument is such a line already. */
export function commandLine(command: readonly string[]): string {
  return command.length === 1 ? command.join('') : command.map(shellQuote).join(' ');
}

/** The end of a command's output without stack frames, indented as the notes of an error. */
export function lastLines(output: string): readonly string[] {
  return (stripVTControlCharacters(output).match(/.*\S.*/g) ?? [])
    .filter((line) => !STACK_FRAME.test(line))
    .slice(-25)
    .map((line) => `  ${line}`);
}

/** Returns a function that takes a command's output as it comes, and shows each complete line, marked as the command's. */
export function lineByLine(show: (line: string) => void): (text: string) => void {
  let rest = '';
  return (text) => {
    const lines = (rest + text).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines.map((each) => stripVTControlCharacters(each).trimEnd()))
      if (line !== '') show(`│ ${line}`);
  };
}

/** Does some work that may run a migration, and shows the migration's output as it comes. */
export async function showingMigrations<T>(progress: Host['progress'], work: () => Promise<T>): Promise<T> {
  const show = lineByLine((line) => progress.status(line));
  const onOutput = (text: unknown): void => show(String(text));
  subscribe(MIGRATION_OUTPUT.name, onOutput);
  try {
    return await work();
  } finally {
    unsubscribe(MIGRATION_OUTPUT.name, onOutput);
  }
}
