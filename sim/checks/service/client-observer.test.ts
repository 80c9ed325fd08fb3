import { describe, expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { always } from '../invariants/always.ts';
import type { Process, ProcessTypes } from '../../primitives/process/process.ts';
import type { Violation } from '../property/violation.ts';
import type { RunFindings } from '../../runs/results/system-run.ts';
import { defineSystem } from '../../system/define-system.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import { runScripted } from '../../testing/scripted-run.ts';
import { createWorld } from '../../world/run.ts';
import { clientObserver } from './client-observer.ts';
import { ANY_CLIENT } from './client-waits.ts';
import type { ClientTerms } from './client-waits.ts';

/** A process that responds to each request with its body, or not at all. */
const echo = (answers: boolean): Process<ProcessTypes> => ({
  timers: [],
  start: () => 0,
  step(state, input, _now, out) {
    if (answers && input.kind === 'request') out.respond(input.id, input.body);
    return state;
  },
});

/** Returns the findings of a run whose plan sends these requests, one a second. */
function foundAfter(
  bodies: readonly string[],
  { answers = true, whole = true, terms }: { answers?: boolean; whole?: boolean; terms?: ClientTerms } = {},
): RunFindings {
  const system = defineSystem({
    nodes: { server: echo(answers) },
    requests: { server: ['any'] },
    properties: [always('the server stands still', (world) => world.state('server') === 0)],
  });
  const generated = system.generate(1);
  const requests = bodies.map((body, i) => ({ at: i * SECOND, node: 'server', body }));
  const input = { ...generated, plan: { faults: [], requests }, span: { chaos: 10 * SECOND, recovery: 0 } };
  const observer = clientObserver(input.plan, terms, whole);
  const world = createWorld({ ...system.build(input), watch: observer.watches });
  while (world.step());
  return observer.findings(world.result());
}

describe('the client observer', () => {
  const terms: ClientTerms = { asks: () => '', isServed: (answer) => answer !== 'no' };

  it('reports the service level, and lets the system decide which responses count as served', () => {
    expect(foundAfter(['yes', 'no']).service).toMatchObject({ asked: 2, served: 2 });
    const { service, counts } = foundAfter(['yes', 'no'], { terms });
    expect(service).toMatchObject({ asked: 2, served: 1 });
    expect(counts).toEqual({ unserved: { asked: 2, unserved: 1 } });
  });

  it('reports nothing if the system responds to no request, unless it declares that it should', () => {
    expect(foundAfter(['yes'], { answers: false })).toEqual({});
    expect(foundAfter(['yes'], { answers: false, terms })).toMatchObject({
      service: { asked: 1, served: 0 },
      counts: { outage: { from: 0, length: 10 * SECOND } },
    });
  });

  it('only counts operations in the runs of a campaign, without computing the service level', () => {
    expect(foundAfter(['yes', 'no'], { terms, whole: false })).toEqual({
      counts: { unserved: { asked: 2, unserved: 1 } },
    });
  });
});

it.each([
  [1, ['slow-recovery']],
  [0, undefined],
])('warns of an outage after a fault only if a client was served before (%i)', (served, kinds) => {
  const requests = [served, 0].map((n) => ({ at: 5, node: 'a', body: payloadOf('', n) }));
  const observer = clientObserver({ requests }, ANY_CLIENT, false);
  const { result } = runScripted({
    requests,
    chaos: 20 * SECOND,
    faults: [[6, { kind: 'pause', node: 'b', for: 1 }]],
    spec: { watch: observer.watches },
    script: {
      input: (input, out) =>
        input.kind === 'request' && input.body.n === 1 && out.respond(input.id, input.body),
    },
  });
  const { findings, counts } = observer.findings(result);
  expect(findings?.map(({ kind }) => kind)).toEqual(kinds);
  expect(counts?.recovery?.fault).toBe('pause b');
  // After a violation, pending requests do not count as unserved.
  expect(Object.keys(observer.findings({ ...result, violation: {} as Violation }).counts ?? {})).toEqual([
    'outage',
    'recovery',
  ]);
  expect(clientObserver({ requests }, ANY_CLIENT, true).findings(result)).toEqual({});
});

it('watches unplanned requests only in single runs', () => {
  expect(
    [true, false].map((whole) => clientObserver({ requests: [] }, undefined, whole).watches.length),
  ).toEqual([1, 0]);
});
