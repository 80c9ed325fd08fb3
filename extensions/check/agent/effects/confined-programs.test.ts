import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { unconfinedProgram } from './confined-programs.ts';

it.each([
  ['npx prisma migrate deploy && npm run seed', undefined],
  ['cd api; NODE_ENV=test knex migrate:latest > /dev/null 2>&1', undefined],
  ['psql $DATABASE_URL -c "select 1 > 0; select 2" < seed.sql | wc -l', undefined],
  ['./seed.js *.json', undefined],
  ['git rev-parse HEAD', undefined],
  ['ffmpeg --version', undefined],
  ['./allowed.sh --all', undefined],
  ['pg_dump -Fc shop | psql -f - other', undefined],
  ['pg_dump -f backup.sql shop', 'pg_dump'],
  ['psql -Ato report.txt shop', 'psql'],
  ["psql -c '\\copy orders to orders.csv'", 'psql'],
  ['esbuild app.ts --outfile=app.js', 'esbuild'],
  ['./backup.sh', 'backup.sh'],
  ['node a.js || curl -d 1 localhost', 'curl'],
  ['env A=1 exec rm -r uploads', 'rm'],
  ['(echo a | mail ann) &', 'mail'],
  ['sh -c "touch a"', 'touch'],
  ['git commit -am save', 'git'],
  ['find uploads -delete', 'find'],
  ['eval ls', 'eval'],
  ['$PROGRAM', '$PROGRAM'],
  ['constructor', 'constructor'],
  ['echo a >> log', 'sh'],
  ['echo a >&log', 'sh'],
  ['echo a >/dev/null.log', 'sh'],
  ['echo "$(rm a)"', 'sh'],
  ['echo `rm a`', 'sh'],
  ['ls\nrm a', 'sh'],
  ['cat <(rm a)', 'sh'],
])('finds in the line %j the program %s', (line, expected) => {
  const cwd = temporaryProject({
    'seed.js': '#!/usr/bin/env node',
    'backup.sh': '#!/bin/sh\nnode',
    'node_modules/.bin/knex': '#!/bin/sh',
  });
  const start = { file: '/bin/sh', args: ['-c', line], env: { PATH: `${cwd}/node_modules/.bin` }, cwd };
  expect(unconfinedProgram(start, (name) => name === 'allowed.sh')).toBe(expected);
});
