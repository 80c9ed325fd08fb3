import { expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../sim/index.ts';
import { failure } from '../../../sim/checks/property/claim.ts';
import type { Reporter } from '../../../sim/index.ts';
import { answersInTheEnd } from '../properties/ready-made/answers-in-the-end.ts';
import { simulate } from '../script/simulate.ts';
import { programWith } from '../testing/observed-run.ts';
import { httpClient } from './program.ts';
import { runSystem } from './run-system.ts';

it.each([
  [401, 'observed the status 401 of GET http://app/'],
  [200, undefined],
])('runSystem judges a server that responds with %i for good after a restart', async (status, property) => {
  const app = programWith(`import fs from 'node:fs'; import http from 'node:http';
    const status = fs.existsSync('a') ? ${status} : 200; fs.writeFileSync('a', '');
    http.createServer((_, response) => response.writeHead(status).end()).listen(80);`);
  const crash = { at: 3 * SECOND, fault: { kind: 'crash', node: 'app', signal: 'SIGKILL' } };
  const requests = [1, 2, 6, 7, 8].map((at) => ({
    at: at * SECOND,
    node: 'ann',
    body: { url: 'http://app/' },
  }));
  const system = defineSystem({
    nodes: { app, ann: httpClient() },
    requests: { ann: [{ url: 'http://app/' }] },
    duration: '10s',
    properties: [answersInTheEnd()],
    generate: () => ({ faults: [crash], requests }),
  });
  expect((await runSystem(system, 1)).violation?.property).toBe(property);
});

it('a script fails if a monitor claims a failure', async () => {
  const monitor = (_view: unknown, report: Reporter) => ({
    onEnd: () => report.claim?.(failure('it', 'which broke')),
  });
  const properties = [{ ...always('it holds', () => true), monitor }];
  await expect(simulate(1, (world) => world.sleep('1s'), { properties })).rejects.toThrow(
    'has failed: it, which broke',
  );
});
