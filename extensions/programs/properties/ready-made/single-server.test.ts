import { expect, it } from 'vitest';
import type { Reporter } from '../../../../sim/index.ts';
import { programsByState } from '../../runtime/program-states.ts';
import { singleServer } from './single-server.ts';

/** Each node is given by its file, of which only scripts are the user's. The reads go to the first node. */
function comparesReplicas(files: readonly string[], calls: readonly (readonly [number, number])[]): boolean {
  const states = files.map((file) => {
    const program = { invocation: { file }, loader: file.endsWith('.js') ? {} : null, goroutines: null };
    programsByState.set(program, program as never);
    return program;
  });
  const view = { nodeCount: files.length, name: String, state: (node: number) => states[node] };
  const met: boolean[] = [];
  const report: Partial<Reporter> = { claim: ({ isMet }) => void met.push(isMet) };
  const monitor = singleServer(view as never, report as Reporter, 'converges', '0');
  for (const node of files.keys()) monitor.onStep?.(node, undefined);
  for (const [from, to] of calls) monitor.onSend?.(from, to, { kind: 'syn', connection: '' });
  states.length = 0;
  monitor.onEnd?.();
  return met[0];
}

it.each([
  ['a balancer', ['/haproxy', '/app.js', '/app.js'], true],
  ['a gateway to different programs', ['/gateway.js', '/primary.js', '/replica.js'], true],
  ['one of two gateways', ['/gateway.js', '/app.js', '/app.js', '/gateway.js'], true],
  ['a replica that calls its peers', ['/app.js', '/app.js', '/app.js'], false],
  ['a replica that calls two databases', ['/app.js', '/redis', '/redis', '/app.js'], false],
  ['a single server that calls two mocks', ['/app.js', '/service', '/service'], false],
  ['a replica that calls two other services', ['/app.js', '/auth.js', '/mail.js', '/app.js'], false],
])('decides whether reads from %s compare replicas', (_name, files, expected) => {
  expect(
    comparesReplicas(files, [
      [0, 1],
      [0, 2],
    ]),
  ).toBe(expected);
});

it.each([
  ['/haproxy', true],
  ['/service', false],
])('decides whether %s passes reads on', (file, expected) => {
  expect(
    comparesReplicas(
      ['/gateway.js', file, '/app.js', '/app.js'],
      [
        [0, 1],
        [1, 2],
        [1, 3],
      ],
    ),
  ).toBe(expected);
});
