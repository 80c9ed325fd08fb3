import { statSync } from 'node:fs';
import { CommandError } from '../../../runner/host/command-error.ts';
import { MAX_YAML_BYTES, UnreadableFile, readInputFile } from '../../../runner/files/input-file.ts';

/** The text of a file of the user's project; null if there is no such file. @throws {CommandError} if it cannot be read */
export function readProjectFile(path: string): string | null {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return null;
  try {
    return readInputFile(path, MAX_YAML_BYTES)
      .toString()
      .replace(/^\uFEFF/, '')
      .replaceAll('\r\n', '\n');
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    throw new CommandError('usage', error.message, { position: { file: path } });
  }
}
