import { expect, it } from 'vitest';
import { admitCall, closeCall } from './open-calls.ts';

it('skips a call only if the limit is reached and the oldest has been open for 2,000 events, until the recovery', () => {
  const kernel = {
    event: 0,
    out: { profile: { maxOpenCalls: 2 }, isRecovering: () => kernel.event >= 9000 },
  };
  const program = { kernel, locals: new Map() } as never;
  const callAt = (event: number) => admitCall(program, (kernel.event = event));
  expect([10, 3000, 3001].map(callAt)).toEqual([true, true, false]);
  closeCall(program, 10);
  expect([4000, 4999, 5000, 9000].map(callAt)).toEqual([true, true, false, true]);
});
