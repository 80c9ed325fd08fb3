import { statSync } from 'node:fs';
import { smallFile } from '../../../platform/secrets/env-files.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { MAX_YAML_BYTES, UnreadableFile, readInputFile } from '../../../runner/files/input-file.ts';

/** The text of a file of the user's project; null if there is no such file. @throws {CommandError} if it cannot be read */
export function readProjectFile(path: string): string | null {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return null;
  try {
    return readInputFile(path, MAX_YAML_BYTES).toString().replaceAll('\r\n', '\n');
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    throw new CommandError('usage', error.message, { position: { file: path } });
  }
}

/** The text of a file that is only searched for names. It is empty if the file cannot be read, and may have any encoding. */
export function searchedText(path: string): string {
  return smallFile(path).toString();
}
