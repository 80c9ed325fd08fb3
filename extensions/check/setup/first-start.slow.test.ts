import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { NO_PROGRESS } from '../../../runner/host/progress.ts';
import { SYSTEM_FILE, setUpService, suggestInPlace } from './set-up-service.ts';

/** A project without a start script, so that it is only started in the simulation. */
function project(server: string) {
  const directory = temporaryProject({
    'package.json': {},
    '.env.example': 'JWT_SECRET=',
    'server.js': server,
  });
  const notes: string[] = [];
  const progress = { ...NO_PROGRESS, notes: (lines: readonly string[] = []) => void notes.push(...lines) };
  return {
    notes,
    setUp: () => setUpService({ directory, progress }),
    system: () => readFileSync(join(directory, SYSTEM_FILE), 'utf8'),
  };
}

it('writes the port on which the service really listens, and leaves an existing system alone', async () => {
  const { notes, setUp, system } = project(`require('http').createServer().listen(4100)`);
  expect(await setUp()).toMatchObject({ port: 4100, guess: { port: 3000 } });
  expect(system()).toContain('http://service:4100/');
  expect(system()).not.toContain('local.env');
  expect(await setUp()).toMatchObject({ port: 4100, guess: null });
  expect(notes).toEqual([
    'Wrote lockstep/system.ts with these settings:',
    '  start      node server.js (a guess: it was not seen to start for real)',
    '  env files  .env.example',
    '  overrides  JWT_SECRET',
    'The service starts in the simulation, and listens on port 4100.',
    'lockstep/system.ts exists, and is left as it is.',
    'The service starts in the simulation, and listens on port 4100.',
  ]);
});

it.each([
  [
    String.raw`console.log('failed at once\n\n    at main'); process.exit(3)`,
    'it exits with code 3',
    ['failed at once'],
  ],
  [
    `for (const line of 'abcdefghijklmn') console.log(line); setInterval(() => {}, 9000)`,
    'it listens on no port after 20 s',
    [...'cdefghijklmn'],
  ],
])('reports the end of the first log of %s', async (server, problem, log) => {
  const { setUp, system, notes } = project(server);
  await expect(setUp()).rejects.toMatchObject({
    message: `the service does not start: ${problem}`,
    notes: [
      ...log.map((line) => `  ${line}`),
      expect.stringMatching(/^Correct /),
      expect.stringContaining('--in-place'),
    ],
  });
  expect(system()).toContain('node server.js');
  expect(notes[1]).toContain('a guess');
});

it.each([new CommandError('interrupted', 'Ctrl-C'), new Error('a bug')])(
  'adds no advice to %s',
  async (error) => {
    await expect(Promise.reject(error).catch(suggestInPlace)).rejects.toBe(error);
  },
);
