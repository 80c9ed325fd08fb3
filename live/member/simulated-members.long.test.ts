import { expect, it } from 'vitest';
import { program } from '../../programs/runtime/program.ts';
import { runSystem } from '../../programs/runtime/run-system.ts';
import { SECOND, always, defineSystem } from '../../sim/index.ts';
import { issueCertificate } from '../certificates/issue-certificate.ts';

/** Simulated runs begin in 2026. */
const dates = { from: new Date('2000-01-01'), to: new Date('2190-01-01') };
const authority = { name: 'ca', ...issueCertificate({ name: 'ca', ...dates }) };

function memberAt(name: string): ReturnType<typeof program> {
  const subjects = [`spiffe://simulation/member/${name}`];
  const { cert, key } = issueCertificate({ name, subjects, ...dates }, authority);
  return program('./testing/simulated-member.ts', {
    files: { 'own.pem': cert, 'own.key': key, 'ca.pem': authority.cert },
    state: ({ numbers }: { numbers: readonly number[] }) => numbers,
  });
}

it('members apply each command exactly once despite crashes, power losses and lost connections', async () => {
  let most = 0;
  let counted = 0;
  const system = defineSystem({
    nodes: { a: memberAt('a'), b: memberAt('b'), c: memberAt('c') },
    properties: [
      always<readonly number[] | { exitCode: number }>('each command is applied once', (world) => {
        const state = world.state('a') ?? [];
        if ('exitCode' in state) return null;
        const [first = 0, ...others] = state;
        most = Math.max(most, others.length);
        const wrong = others.find((number, at) => number !== first + at + 1);
        return wrong === undefined || { seen: `${wrong} follows ${first}` };
      }),
    ],
    // A member whose disk is full exits with its process.
    faults: ['crash', 'partition', 'isolate', 'pause', 'suspend', 'flap', 'slow', 'drift', 'diskSlow'],
    chaos: 30 * SECOND,
    recovery: 10 * SECOND,
  });
  for (let seed = 1; seed <= 9; seed += 1) {
    most = 0;
    const { violation } = await runSystem(system, seed);
    expect(violation).toBeNull();
    counted += most;
  }
  expect(counted).toBeGreaterThan(500);
});
