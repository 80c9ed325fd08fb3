import { expect, it } from 'vitest';
import { mergeClaims } from '../../checks/property/claim.ts';
import { SECOND } from '../../primitives/clock/micros.ts';
import { always } from '../../checks/invariants/always.ts';
import type { Process, ProcessTypes } from '../../primitives/process/process.ts';
import type { DefinitionScope } from '../../checks/property/obligations.ts';
import { WHOLE_DEFINITION } from '../../checks/property/obligations.ts';
import { run } from '../../world/run.ts';
import { defineSystem } from '../define-system.ts';

const idle: Process<ProcessTypes> = { timers: [], start: () => 0, step: (state) => state };
const forwarder: Process<ProcessTypes> = {
  ...idle,
  step(state, _input, _now, out) {
    out.send(2, 'news');
    return state;
  },
};

/** Makes a run with requests to the server at these times, and returns the claims that it does not meet. */
function unmetWithRequestsAt(server: Process<ProcessTypes>, scope: DefinitionScope, ...seconds: number[]) {
  const system = defineSystem({
    nodes: { server, ann: { process: idle, group: 'client' }, bob: { process: idle, group: 'client' } },
    requests: { server: ['add'], ann: ['add'] },
    responses: 'none',
    faults: 'none',
    duration: '2s',
    recovery: '1s',
    properties: [always('time passes', ({ now }) => now >= 0)],
  });
  const requests = seconds.map((at) => ({ at: at * SECOND, node: 'server', body: 'add' }));
  const input = { ...system.generate(1), plan: { faults: [], requests } };
  const audit = system.audit?.(input, scope);
  const result = run({ ...system.build(input), watch: audit?.watches });
  return mergeClaims(audit?.findings(result).claims ?? []).filter(({ isMet }) => !isMet);
}

const LISTED: DefinitionScope = { generatesFaults: false, requests: 'listed' };

it('warns of a client without requests that never does anything', () => {
  expect(unmetWithRequestsAt(idle, WHOLE_DEFINITION, 1)).toMatchObject([
    { text: 'the client bob has handled no request, message or timer' },
  ]);
});

it('accepts a client that only receives messages', () => {
  expect(unmetWithRequestsAt(forwarder, WHOLE_DEFINITION, 1)).toEqual([]);
});

it('reports a listed request that comes after the end of the run', () => {
  expect(unmetWithRequestsAt(idle, LISTED, 360, 1)).toMatchObject([
    { severity: 'gap', text: 'the request at 6m, because the run ends before it' },
  ]);
});

it('accepts a listed request during the recovery', () => {
  expect(unmetWithRequestsAt(idle, LISTED, 1, 2.5)).toEqual([]);
});
