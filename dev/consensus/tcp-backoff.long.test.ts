import { expect, it } from 'vitest';
import { observedRun, programWith } from '../../extensions/programs/testing/observed-run.ts';
import { SECOND, defineSystem } from '../../sim/index.ts';
import type { RunResult } from '../../sim/index.ts';

/** A primary that streams a growing count to its follower, and connects again if `RECONNECTS` is set. */
const MEMBER = `
import { connect, createServer } from 'node:net';
import { createInterface } from 'node:readline';

const { ROLE: role, RECONNECTS } = process.env;
let count = 0;
export const status = () => ({ role, count });

function feed() {
  const socket = connect(7000, 'b').on('error', () => {});
  const timer = setInterval(() => socket.write(count + '\\n'), 1000);
  socket.on('close', () => (clearInterval(timer), RECONNECTS && setTimeout(feed, 200)));
}

if (role === 'leader') {
  setTimeout(feed, 500);
  setInterval(() => (count += 1), 1000);
} else
  createServer((input) => createInterface({ input }).on('line', (line) => (count = Number(line))).on('error', () => {})).listen(7000);
`;

interface Status {
  readonly role: string;
  readonly count: number;
}

interface Options {
  readonly reconnects: boolean;
  readonly loss: number;
  readonly seed: number;
  /** Faults beside the isolation. */
  readonly faults?: readonly object[];
}

/**
 * Isolates the follower for 31 s, after which the next retransmission is some 20 s away. If that one is lost too, the
 * connection is silent for longer than the limit of 63 s.
 */
function afterIsolation({ reconnects, loss, seed, faults = [] }: Options) {
  const member = (ROLE: string) =>
    programWith(MEMBER, {
      env: { ROLE, RECONNECTS: reconnects ? 'yes' : '' },
      state: ({ status }: { status: () => Status }) => status(),
    });
  const system = defineSystem({
    nodes: { a: member('leader'), b: member('follower') },
    network: { latency: '5ms', loss, duplicate: 0 },
    consensus: {
      role: ({ role }: Status) => role,
      term: () => 1,
      applied: ({ count }: Status) => ({ index: count, data: count }),
      electionTimeout: SECOND,
    },
  });
  return observedRun(system, {
    seed,
    faults: [{ at: 2 * SECOND, fault: { kind: 'isolate', node: 'b' } }, ...faults],
    span: { chaos: 33 * SECOND, recovery: SECOND },
  });
}

it('a follower whose connection stays in backoff beyond the limit does not fail', async () => {
  const results: RunResult[] = [];
  for (let seed = 1; seed <= 6; seed += 1)
    results.push(await afterIsolation({ reconnects: true, loss: 0.2, seed }));

  expect(results.flatMap(({ violation }) => violation ?? [])).toEqual([]);
  expect(
    Math.max(...results.map(({ measures }) => (measures.catchUpMs as { max: number }).max)),
  ).toBeGreaterThan(63_000);
});

it('a leader that never reconnects fails, and the report names the connection', async () => {
  const faults = [{ at: 3 * SECOND, fault: { kind: 'crash', node: 'b', for: SECOND } }];
  const { violation } = await afterIsolation({ reconnects: false, loss: 0, seed: 1, faults });

  expect(violation.property).toBe('followers-catch-up');
  expect(violation.expected).toMatch(
    /within 1m3s, not counting 2\ds in which TCP waited to retransmit \(a → b\)$/,
  );
});
