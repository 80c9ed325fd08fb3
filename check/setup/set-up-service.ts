import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { writeFileWhole } from '../../runner/files/output-file.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import type { Host } from '../../runner/host/host.ts';
import { loadSystem } from '../../runner/system/load-system.ts';
import type { LoadedSystem } from '../../runner/backend/loaded-system.ts';
import { startOnce } from './first-start.ts';
import { guessService } from './guess-service.ts';
import type { Guess } from './guess.ts';
import { systemText } from './system-text.ts';

/** Where the system of a project's service is. */
export const SYSTEM_FILE = 'lockstep/system.ts';

const SERVER_NAMES = {
  postgres: 'PostgreSQL',
  mariadb: 'MariaDB',
  mongodb: 'MongoDB',
  redis: 'Redis',
  mail: 'SMTP mock',
} as const;

/** A system whose service starts. */
export interface ServiceSetup {
  readonly systemFile: string;
  readonly loaded: LoadedSystem;
  readonly port: number;
  /** Null: the file was there already. */
  readonly guess: Guess | null;
}

/**
 * Writes a system for the project in the current folder, unless there is one, and starts its service once.
 *
 * @throws {CommandError} if the service does not start. The file stays, to be corrected.
 */
export async function setUpService({
  directory,
  progress,
}: Pick<Host, 'directory' | 'progress'>): Promise<ServiceSetup> {
  const file = resolve(directory, SYSTEM_FILE);
  const guess = existsSync(file) ? null : guessService(directory);
  if (guess !== null) writeFileWhole(file, systemText(guess));
  progress.notes(guess === null ? [`${SYSTEM_FILE} exists, and is left as it is.`] : described(guess));
  const next = `Correct ${SYSTEM_FILE}, and run the command again.`;
  const load = (): Promise<LoadedSystem> =>
    loadSystem(`./${SYSTEM_FILE}`, directory).catch((error: unknown) => {
      throw error instanceof CommandError ? error.withNote(next) : error;
    });
  let loaded = await load();
  const start = await startOnce(loaded.system);
  if (start.port === null)
    throw new CommandError('system', `the service does not start: ${start.problem}`, {
      notes: [...start.log.map((line) => `  ${line}`), next],
    });
  const { port } = start;
  if (guess !== null && guess.port !== port) {
    writeFileWhole(file, systemText({ ...guess, port }));
    loaded = await load();
  }
  progress.notes([`The service starts in the simulation, and listens on port ${port}.`]);
  return { systemFile: SYSTEM_FILE, loaded, port, guess };
}

function described({ start, envFiles, env, servers, schema, migrate, missing }: Guess): readonly string[] {
  const rows = [
    ['start', start],
    ['servers', servers.map((role) => SERVER_NAMES[role]).join(', ')],
    ['tables', [...schema, migrate ?? []].flat().join(', ')],
    ['env files', envFiles.join(', ')],
    ['overrides', Object.keys(env).join(', ')],
    ...missing.map((sentence) => ['missing', sentence]),
  ];
  return [
    `Wrote ${SYSTEM_FILE} with these guesses:`,
    ...rows.filter(([, value]) => value !== '').map(([name = '', value]) => `  ${name.padEnd(9)}  ${value}`),
  ];
}
