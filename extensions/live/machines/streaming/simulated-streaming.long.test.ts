import { expect, it } from 'vitest';
import { program } from '../../../programs/runtime/program.ts';
import { runSystem } from '../../../programs/runtime/run-system.ts';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import { issueCertificate } from '../../certificates/issue-certificate.ts';
import type { seen } from '../testing/simulated-member.ts';

type Seen = typeof seen;

/** Exit codes above this come from the signals that faults send. */
const BY_SIGNAL = 128;

/** Simulated runs begin in 2026. */
const dates = { from: new Date('2000-01-01'), to: new Date('2190-01-01') };
const authority = { name: 'ca', ...issueCertificate({ name: 'ca', ...dates }) };

function memberAt(name: string): ReturnType<typeof program> {
  const subjects = [`spiffe://simulation/member/${name}`];
  const { cert, key } = issueCertificate({ name, subjects, ...dates }, authority);
  return program('../testing/simulated-member.ts', {
    files: { 'own.pem': cert, 'own.key': key, 'ca.pem': authority.cert },
    state: (exported: { seen: Seen }) => ({ ...exported.seen }),
  });
}

/** The states and counters that the members of a run have reported so far. */
const newRun = () => ({
  own: new Map<string, readonly string[]>(),
  longest: [] as readonly string[],
  acknowledged: 0,
  hasFetched: false,
});

it('streaming machines converge on the same state despite crashes, power losses and partitions', async () => {
  let run = newRun();
  const requests = [{ call: 'write' }];
  const system = defineSystem({
    nodes: { a: memberAt('a'), b: memberAt('b'), c: memberAt('c') },
    requests: { a: requests, b: requests, c: requests },
    defaultProperties: false,
    properties: [
      always<Seen | { exitCode: number }>(
        'each state begins as every other, and has no text twice',
        (world) => {
          for (const name of world.nodes) {
            const state = world.state(name);
            if (state === undefined) continue;
            if ('exitCode' in state) {
              if (state.exitCode > BY_SIGNAL) continue;
              return { seen: `${name} has ended` };
            }
            const { own, acknowledged, fetched } = state;
            run.acknowledged = Math.max(run.acknowledged, acknowledged);
            run.hasFetched ||= fetched > 0;
            if (own === run.own.get(name)) continue;
            run.own.set(name, own);
            if (own.some((text, at) => text !== (run.longest[at] ?? text)))
              return { seen: `${name} differs` };
            if (new Set(own).size < own.length) return { seen: `${name} has a text twice` };
            if (own.length > run.longest.length) run.longest = own;
          }
          return true;
        },
      ),
    ],
    faults: ['crash', 'isolate', 'pause', 'diskSlow'],
    duration: 40 * SECOND,
    recovery: 40 * SECOND,
  });
  let withSnapshots = 0;
  // About one seed in six fetches a snapshot.
  for (let seed = 1; seed <= 30; seed += 1) {
    run = newRun();
    expect((await runSystem(system, seed)).violation, `seed ${seed}`).toBeNull();
    expect(run.longest.length, `seed ${seed}`).toBeGreaterThanOrEqual(run.acknowledged);
    expect([...run.own.values()], `seed ${seed}`).toEqual([run.longest, run.longest, run.longest]);
    if (run.hasFetched) withSnapshots += 1;
  }
  expect(withSnapshots).toBeGreaterThan(0);
});
