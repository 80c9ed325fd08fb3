import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { guessService } from '../guess-service.ts';
import type { Guess } from '../guess.ts';
import { startsToTry } from './choose-start.ts';

function starts(guess: Partial<Guess>, entry: string | null, added = {}): readonly Guess[] {
  const directory = temporaryProject({ 'package.json': {}, 'a.js': '', 'dist/a.js': '' });
  const observed = entry === null ? null : { command: 'seen', entry: join(directory, entry), added, port: 2 };
  return startsToTry({ ...guessService(directory), port: 1, ...guess }, observed, directory);
}

it.each([
  [null, null, []],
  ['node a.js', null, ['node a.js:1']],
  [null, 'dist/a.js', ['seen:2']],
  ['node a.js', 'a', ['node a.js:2', 'seen:2']],
  ['node a.js', 'dist/a.js', ['node a.js:2', 'seen:2']],
  ['node a.js', 'b.js', ['seen:2', 'node a.js:1']],
  ['node dist/a.js', 'dist/b.js', ['seen:2', 'node dist/a.js:1']],
  ['npm run missing', 'dist/a.js', ['seen:2', 'npm run missing:1']],
])('orders the script %s and the observed entry %s', (script, entry, expected) => {
  expect(starts({ start: script }, entry).map(({ start, port }) => `${start}:${port}`)).toEqual(expected);
});

it.each([
  ['postgres', '5432'],
  ['mariadb', '3306'],
] as const)("points a wrapper's variables to the node of %s, and notes its secrets", (sql, port) => {
  const guess = { servers: ['redis', sql] as const, env: { REGION: 'eu' }, secrets: ['older'] };
  const added = { DB_HOST: 'localhost', DB_PORT: '1', REGION: 'us', API_KEY: 'k-12345' };
  expect(starts(guess, 'a.js', added)[0]).toMatchObject({
    env: { DB_HOST: 'db', DB_PORT: port, REGION: 'eu' },
    secrets: ['older', 'k-12345'],
  });
});
