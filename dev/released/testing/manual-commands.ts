import type { SpawnSyncReturns } from 'node:child_process';
import { expect, it } from 'vitest';
import { missingOutput } from './missing-output.ts';
import { releasedText } from './released-project.ts';

/** Runs the command in a folder of the project. */
export type Lockstep = (folder: string, ...argv: string[]) => SpawnSyncReturns<string>;

/** `PAGE: ARGUMENTS > DOCUMENT # EXIT CODE`. A command with a document also gets `--json`. */
const LINE = /^(?<page>[\w-]+): (?<words>.*?)(?: > (?<document>\S+))? # (?<code>\d+)$/;

/**
 * Declares a test for each command of the last release's manual that matches `filter`. Later ones read the files of earlier ones.
 */
export function testManualCommands(lockstep: Lockstep, filter = /./): void {
  const lines = releasedText('manual/commands.txt')
    .trim()
    .split('\n')
    .filter((line) => filter.test(line));
  it.each(lines)('%s', (line) => {
    const { page, words = '', document, code } = LINE.exec(line)?.groups ?? {};
    const argv = [...words.split(' '), ...(document === undefined ? [] : ['--json'])];
    const { status, stdout, stderr } = lockstep(`manual/${page}`, ...argv);
    expect(status, stdout + stderr).toBe(Number(code));
    if (document !== undefined)
      expect(missingOutput(`manual/documents/${document}.json`, stdout)).toEqual([]);
  });
}
