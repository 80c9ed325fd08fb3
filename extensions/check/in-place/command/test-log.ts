import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { writeFileWhole } from '../../../../runner/files/output-file.ts';
import { CommandError, reasonOf } from '../../../../runner/host/command-error.ts';
import { hideSeen, maskText } from '../../../../platform/secrets/secrets.ts';

/** A log starts again at this size, so that a process that prints in a loop cannot fill the disk. */
const MAX_CHARS = 50_000_000;

/**
 * Creates an empty log, and returns a function that appends to it at once, so that the user can follow the tests.
 *
 * @throws {CommandError} if the file cannot be written, as does the returned function
 */
export function openTestLog(path: string, maxChars = MAX_CHARS): (text: string) => void {
  writeFileWhole(path, '', 'private');
  let chars = 0;
  return (text) => {
    const isFull = chars >= maxChars;
    chars = (isFull ? 0 : chars) + text.length;
    try {
      // The test command may have removed the folder, as when it clears its own reports.
      if (isFull || !existsSync(path)) writeFileWhole(path, '(earlier output is missing)\n', 'private');
      appendFileSync(path, maskText(text));
    } catch (error) {
      throw new CommandError('output', `cannot write ${path}: ${reasonOf(error)}`, { cause: error });
    }
  };
}

/** Hides the credentials that a log has from before the request that showed them to be such. */
export function finishTestLog(path: string): void {
  const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const hidden = hideSeen(text);
  if (hidden !== text) writeFileWhole(path, hidden, 'private');
}
