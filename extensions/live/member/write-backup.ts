import { resolve } from 'node:path';
import { writeNewFile } from '../storage/durable-folder.ts';
import { RaftError } from './raft-error.ts';

/**
 * Writes a member's backup to a new file. `endOf` returns the error with which the member has stopped or halted, or null.
 *
 * @throws {RaftError} with that error if there is one, because it is then the cause of the failure
 */
export async function writeBackup(
  file: string,
  content: Buffer | AsyncIterable<Buffer>,
  endOf: () => RaftError | null,
): Promise<void> {
  await writeNewFile(resolve(file), content).catch((error: Error) => {
    throw (
      endOf() ??
      new RaftError('COMMAND_FAILED', `the backup needs a new file that can be written: ${error.message}`)
    );
  });
}
