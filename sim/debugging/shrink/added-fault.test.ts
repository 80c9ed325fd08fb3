import { expect, it } from 'vitest';
import type { SystemInput } from '../../runs/input/system-input.ts';
import { canBeAdded, withAddedFault } from './added-fault.ts';

const PAUSE = { at: 1000, fault: { kind: 'pause', node: 'a', for: 500 } } as const;
const CRASH = { at: 0, fault: { kind: 'crash', node: 'b', for: 9000 } } as const;
const requests = [200, 3000].map((at) => ({ at, node: 'a', body: at }));

it('adds one fault in time, keeps all items, and makes no fault longer than it was allowed to be', () => {
  for (let seed = 1; seed <= 200; seed += 1) {
    const input = {
      seed,
      plan: { faults: [PAUSE], requests },
      span: { chaos: 4000, recovery: 0 },
    } as SystemInput;
    const { plan, span } = withAddedFault(input, [CRASH]);
    const isAllowed = plan.faults.map(
      ({ at, fault }) => at < span.chaos && fault.for <= (fault.kind === 'pause' ? 500 : 9000),
    );
    expect(isAllowed).toEqual([true, true]);
    expect(plan.faults.map(({ fault }) => fault)).toContainEqual(PAUSE.fault);
    expect(plan.requests.map(({ body }) => body)).toEqual([200, 3000]);
  }
});

it('never adds a fault that loses a disk or a node for good', () => {
  const faults = [CRASH.fault, { ...CRASH.fault, stays: 'down' }, { ...CRASH.fault, kind: 'diskWipe' }];
  expect(faults.map((fault) => canBeAdded({ at: 0, fault }))).toEqual([true, false, false]);
});
