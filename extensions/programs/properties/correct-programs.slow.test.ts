import { expect, it } from 'vitest';
import { SECOND, defineSystem } from '../../../sim/index.ts';
import type { Excuse, Fault, SystemParts } from '../../../sim/index.ts';
import { httpClient } from '../runtime/program.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';
import { FAILED_START } from './exit-judge.ts';
import { DISK_LOST } from './programs-restart.ts';
import { answersInTheEnd } from './ready-made/answers-in-the-end.ts';
import { DECLARED_WAIT } from './ready-made/answers-monitor.ts';
import { AFTER_A_FAULT, NOT_READY } from './ready-made/no-server-errors.ts';

/* Each of these programs is correct, and would fail without its excuse. */

const serving = (handler: string, before = ''): string =>
  `${before}; (await import('node:http')).createServer(async (request, response) => { ${handler} }).listen(80);`;

const DB_DOWN = { kind: 'crash', node: 'db', signal: 'SIGKILL', stays: 'down', for: 6 * SECOND } as const;
const RESTART = { kind: 'crash', node: 'app', for: SECOND } as const;

interface Case {
  readonly app: string;
  readonly faults?: readonly Fault[];
  readonly parts?: Partial<SystemParts>;
}

it.each<[string, Excuse, Case]>([
  [
    'responds with 503 while its dependency is down',
    AFTER_A_FAULT,
    {
      app: serving("response.writeHead(await fetch('http://db/').then(() => 200, () => 503)).end()"),
      faults: [DB_DOWN],
    },
  ],
  [
    'responds with 503 until it is ready',
    NOT_READY,
    { app: serving('response.writeHead(performance.now() < 2500 ? 503 : 200).end()') },
  ],
  [
    'exits at its start while its dependency is down',
    FAILED_START,
    {
      app: serving('response.end()', "await fetch('http://db/').catch(() => process.exit(1))"),
      faults: [DB_DOWN, RESTART],
    },
  ],
  [
    'refuses to start without the data that its dependency knows it to have had',
    DISK_LOST,
    {
      app: serving(
        'response.end()',
        `const fs = await import('node:fs');
        if (!fs.existsSync('id') && (await (await fetch('http://db/join')).text()) === 'again') process.exit(1);
        fs.writeFileSync('id', '1', { flush: true })`,
      ),
      faults: [{ kind: 'diskWipe', node: 'app', for: SECOND }],
    },
  ],
  [
    'holds a long poll',
    DECLARED_WAIT,
    {
      app: serving('if (performance.now() < 4000) response.end()'),
      parts: { properties: [answersInTheEnd({ mayWait: ['GET http://app/'] })] },
    },
  ],
])('a service passes that %s', async (_name, { cause }, { app, faults = [], parts }) => {
  const body = { url: 'http://app/' };
  const db = serving("response.end(request.url === '/join' && joins++ > 0 ? 'again' : '')", 'let joins = 0');
  const system = defineSystem({
    nodes: { db: programWith(db), app: programWith(app), ann: httpClient() },
    requests: { ann: [body] },
    duration: 20 * SECOND,
    ...parts,
  });
  const { violation, properties } = await observedRun(system, {
    faults: faults.map((fault) => ({ at: 5 * SECOND, fault })),
    requests: [2, 3, 7, 19, 55].map((at) => ({ at: at * SECOND, node: 'ann', body })),
  });
  expect(violation).toBeNull();
  expect(properties.filter(({ undecided }) => undecided !== undefined)).toEqual([]);
  expect(properties.flatMap(({ excused = [] }) => excused)).toContainEqual(
    expect.objectContaining({ cause }),
  );
});
