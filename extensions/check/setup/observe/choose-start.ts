import { join, parse } from 'node:path';
import { relativePath } from '../../../../reports/paths.ts';
import { ProgramError, resolveStart } from '../../../programs/api/project.ts';
import { isBuilt, isSource } from '../guess-scripts.ts';
import { guessOverrides } from '../guess-variables.ts';
import type { Guess } from '../guess.ts';
import { secretsIn } from '../secrets.ts';
import type { ObservedStart } from './observed-start.ts';

/**
 * The ways to start the service in the simulation, the best first. The project's own script is kept if it leads to the
 * process that was seen to listen, or to the sources of that build. Otherwise the observed command comes first.
 */
export function startsToTry(
  guess: Guess,
  observed: ObservedStart | null,
  directory: string,
): readonly Guess[] {
  const guessed = guess.start === null ? [] : [guess];
  if (observed === null) return guessed;
  const { command, entry, added, port } = observed;
  const sql = guess.servers.find((role) => role === 'postgres' || role === 'mariadb') ?? null;
  const seen: Guess = {
    ...guess,
    start: command,
    port,
    // A wrapper may have read any of these from a private file.
    env: { ...added, ...guessOverrides(added, guess.servers, sql), ...guess.env },
    secrets: [...guess.secrets, ...secretsIn(added)],
  };
  const file = guess.start === null ? null : entryOf(guess.start, directory);
  const withoutExtension = (path: string): string => join(parse(path).dir, parse(path).name);
  const isSame = file !== null && withoutExtension(file) === withoutExtension(entry);
  const isItsSource =
    file !== null && isSource(relativePath(directory, file)) && isBuilt(relativePath(directory, entry));
  return isSame || isItsSource ? [{ ...guess, port }, seen] : [seen, ...guessed];
}

function entryOf(command: string, directory: string): string | null {
  try {
    return resolveStart(command, directory).file;
  } catch (error) {
    if (error instanceof ProgramError) return null;
    throw error;
  }
}
