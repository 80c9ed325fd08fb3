import { expect, it } from 'vitest';
import { ReportedEvents } from '../../reports/index.ts';
import type { ViolationAnalysis } from '../../reports/index.ts';
import { SECOND, always, createWorld, defineSystem } from '../../sim/index.ts';
import type { Process, ProcessTypes, SystemRun } from '../../sim/index.ts';
import { withTimeLimit } from '../host/time-limit.ts';
import { analyzeViolation } from './analyze-violation.ts';

interface Types extends ProcessTypes {
  readonly State: number;
}

const counter: Process<Types> = {
  timers: [],
  start: () => 0,
  step: (count) => count + 1,
};

/** More requests than a run handles between two yields. */
const MANY = 1_500;

const system = defineSystem({
  nodes: { ann: counter, bob: counter },
  properties: [
    always<number>('bob does not count after ann', (view) => {
      return view.state('ann') !== MANY || view.state('bob') === 0;
    }),
  ],
});

/** Returns the analysis that is reached if each yield takes a second. */
async function knownWithin(ms: number): Promise<ViolationAnalysis> {
  const asked = (node: string, at: number) => ({ at, node, body: 'count' });
  const requests = [...Array.from({ length: MANY }, (_, i) => asked('ann', i + 1)), asked('bob', SECOND)];
  const input = { ...system.generate(1), plan: { faults: [], requests } };
  const run: Pick<SystemRun<ProcessTypes>, 'scenario' | 'spec'> = {
    scenario: 'counters',
    spec: () => system.build(input),
  };
  const reported = new ReportedEvents<ProcessTypes>({});
  const world = createWorld({ ...run.spec(), watch: [reported.watch] });
  while (world.step());
  const { violation } = world.result();
  if (violation === null) throw new Error('nothing is violated');
  let now = 0;
  const clock = (): number => (now += 1000);
  return analyzeViolation(
    run,
    violation,
    { reported, last: null },
    withTimeLimit(clock, ms, () => Promise.resolve()),
  );
}

it('analyses a violation only as far as its time limit allows', async () => {
  expect((await knownWithin(Infinity)).witnesses).toHaveLength(1);
  expect(await knownWithin(0)).toMatchObject({ witnesses: [], needed: null, losses: [], next: null });
});
