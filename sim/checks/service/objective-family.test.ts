import { expect, it } from 'vitest';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { ScriptPayload } from '../../testing/scripted-process.ts';
import { runScripted } from '../../testing/scripted-run.ts';
import type { ScriptedRun } from '../../testing/scripted-run.ts';
import { objectiveFamily } from './objective-family.ts';
import type { Objectives } from './objectives.ts';

const NEVER = 1e9;

/** A request's time, its latency, and whether it is refused. */
type Call = [at: number, latency: number, outcome?: 'refused'];

/** Gives the calls to the nodes a, b, c and so on. The run ends at 1000 µs. */
function resultOf(objectives: Objectives, calls: Call[], setup: ScriptedRun = {}) {
  const members = 'abcdefz'.split('');
  const requests = calls.map(([at, latency, outcome = 'served'], node) => ({
    at,
    node: members[node] ?? '',
    body: payloadOf(outcome, latency),
  }));
  requests.push({ at: 0, node: 'z', body: payloadOf('operator', NEVER) });
  const terms = {
    asks: ({ word }: ScriptPayload) => (word === 'operator' ? null : ''),
    isServed: ({ word }: ScriptPayload) => word === 'served',
  };
  const ids: number[] = [];
  return runScripted({
    members,
    requests,
    chaos: 1000,
    families: [objectiveFamily(objectives, terms, requests)],
    ...setup,
    script: {
      timers: ['done'],
      input(input, out, { self, received }) {
        if (input.kind === 'request') {
          ids[self] = input.id;
          out.setTimer(0, input.body.n, input.body.n);
        } else for (const body of received) out.respond(ids[self] ?? 0, body);
      },
    },
  }).result;
}

/** Returns the time and the text of the violation, with all times in microseconds. */
function missOf(...given: Parameters<typeof resultOf>) {
  const { violation } = resultOf(...given);
  return violation && `${violation.atMicros}: ${violation.seen.replace(/0:00\.0*(?=\d)/g, '')}`;
}
const FIRST: Call = [0, 1];
const cut = (at: number, length: number) => [at, { kind: 'isolate', node: 'z', for: length }] as const;
const crashOfB: ScriptedRun = { faults: [[12, { kind: 'crash', node: 'b' }]] };

it.each<[Objectives, Call[], string | null, ScriptedRun?]>([
  [{ p99: 10 }, [FIRST, [10, 10]], null],
  [{ p99: 10 }, [FIRST, [20, 1], [50, 50]], '61: at most 2 of 3; missed: requests of c, sent at 50'],
  [{ p99: 10 }, [FIRST, [1, 11]], '12: at most 1 of 2; missed: requests of b, sent at 1'],
  [{ p50: 10 }, [FIRST, [20, 50]], null],
  [
    { p50: 10 },
    [FIRST, [20, 50], [25, 50]],
    '36: at most 1 of 3; missed: requests of b and c, sent between 20 and 25',
  ],
  [
    { p50: 10 },
    [FIRST, [20, 50], [25, 50], [995, 50]],
    '1000: 1 of 3; missed: requests of b and c, sent between 20 and 25',
  ],
  [
    { p95: 10 },
    [
      [0, 50],
      [60, 1],
    ],
    null,
  ],
  [{ p95: 10 }, [FIRST, [10, 50]], null, crashOfB],
  [{ p95: 10 }, [[5, NEVER]], '1000: 0 of 1; missed: requests of a, sent at 5'],
  [{ served: 0.5 }, [FIRST, [10, 1, 'refused']], null],
  [
    { served: 0.5 },
    [FIRST, [10, 9, 'refused'], [11, 1, 'refused']],
    '19: at most 33.3 %, 1 of 3; missed: requests of c and b, sent between 10 and 11',
  ],
  [{ served: 1 }, [FIRST, [10, 0, 'refused']], '1000: 50 %, 1 of 2; missed: requests of b, sent at 10'],
  [
    { served: 1 },
    [
      [0, 1, 'refused'],
      [10, 1],
    ],
    null,
  ],
  [
    { served: 1 },
    [FIRST, [5, NEVER]],
    '10000005: 50 %, 1 of 2; missed: requests of b, sent at 5',
    { chaos: 10_000_005 },
  ],
  [{ served: 1 }, [FIRST, [2, 11e6], [1e6, NEVER]], null, { chaos: 12e6 }],
  [{ outage: 10 }, [FIRST, [20, 9], [40, 9]], null],
  [{ outage: 10 }, [FIRST, [10, 50]], null, crashOfB],
  [{ outage: 10 }, [FIRST, [5, 50], [6, 50]], '15: no client for 10 µs, from 5: b and c waited'],
  [
    { outage: 10 },
    [
      [5, 3],
      [5, 50],
    ],
    '18: no client for 10 µs, from 8: b waited',
  ],
  [
    { outage: 10 },
    [
      [4, 50],
      [5, 3],
    ],
    null,
  ],
  [
    { outage: 10 },
    [
      [5, 1, 'refused'],
      [14, 5],
    ],
    null,
  ],
  [
    { outage: 10 },
    [
      [5, 1, 'refused'],
      [30, 1, 'refused'],
    ],
    '31: no client for 26 µs, from 5: a and b waited',
  ],
  [
    { outage: 10 },
    [[5, 50]],
    '15: no client for 10 µs, from 5: a waited, during a fault',
    { faults: [cut(1, 90)] },
  ],
  [
    { outage: 10 },
    [[5, 50]],
    '15: no client for 10 µs, from 5: a waited, for 7 µs while no fault was active',
    { faults: [cut(1, 7)] },
  ],
  [{ recovery: 10 }, [[5, 15]], null, { faults: [cut(1, 9)] }],
  [{ recovery: 10 }, [[5, 16]], '21: 11 µs after the end of a fault at 0:00', { faults: [cut(1, 9)] }],
  [
    { recovery: 10 },
    [[5, 20, 'refused']],
    '1000: at least 15 µs after the end of a fault at 0:00',
    { faults: [cut(1, 9)] },
  ],
])('checks %j against the calls %j', (objectives, calls, miss, setup) => {
  expect(missOf(objectives, calls, setup)).toBe(miss);
});

it('shows the three longest waits, and says how the longest one failed', () => {
  const { violation } = resultOf({ served: 0.205 }, [
    FIRST,
    [10, 0, 'refused'],
    [11, 2, 'refused'],
    [12, 3, 'refused'],
    [20, 1, 'refused'],
  ]);
  expect(violation).toMatchObject({
    node: 'd',
    others: ['c', 'e'],
    cause: 'after a wait; others had been served before',
    expected: 'at least 20.5 % of the requests served',
  });
  expect(violation?.seen).toContain('b, c, d and 1 more');
  expect(violation).not.toHaveProperty('remedy');
  expect(resultOf({ served: 1 }, [[1, 0, 'refused']]).violation?.cause).toBe(
    'rejected immediately; nobody had been served before',
  );
});

it('gives a hint only if no request got a response', () => {
  const [none, some] = [
    resultOf({ p99: 5 }, [[1, NEVER]]).violation,
    resultOf({ p99: 5 }, [FIRST, [1, NEVER]]).violation,
  ];
  expect(none?.remedy).toContain('out.respond');
  // Seven starts and the operator's request come first.
  expect(none?.evidence).toEqual([9]);
  expect(some?.remedy).toBeUndefined();
  expect(some?.cause).toBe('others had been served before');
});

it('names the clients that waited during a slow recovery, which needs a fault to be exercised', () => {
  const faults = [cut(1, 9)];
  expect(
    resultOf(
      { recovery: 10 },
      [
        [5, 20, 'refused'],
        [90, 1],
      ],
      { faults },
    ).violation,
  ).toMatchObject({ node: 'a', others: [] });
  expect(resultOf({ recovery: 10 }, [[90, 20]], { faults }).violation?.node).toBe('a');
  expect(
    [faults, []].map(
      (each) => resultOf({ recovery: 10 }, [[20, 1]], { faults: each }).properties.at(-1)?.status,
    ),
  ).toEqual(['held', 'not-exercised']);
});
