import { expect, it } from 'vitest';
import type { OrderedStep } from '../../primitives/plan/event-order.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import { deliveries, eventsOfKind, runScripted } from '../../testing/scripted-run.ts';
import type { ScriptedRun } from '../../testing/scripted-run.ts';

const request = { kind: 'request', node: 'a', body: payloadOf('') } as const;
const deliver = { kind: 'deliver', node: 'b', from: 'a', message: 'message' } as const;
const timer = { kind: 'timer', node: 'b', timer: 'tick' } as const;

/** A node that gets its n-th request clears its timer, sends b the numbers 10 n and 10 n + 1, and saves. */
function runInOrder(order: OrderedStep[], setup: ScriptedRun = {}) {
  return runScripted({
    ...setup,
    spec: { order },
    script: {
      timers: ['tick'],
      start: (_self, out) => out.setTimer(0, 5, 70),
      input(input, out) {
        if (input.kind !== 'request') return;
        out.clearTimer(0);
        for (const n of [0, 1]) out.send(1, payloadOf('ping', 10 * input.id + n));
        out.save(input.body);
      },
    },
  });
}

it('delivers the message that a step names, or else the latest', () => {
  const run = runInOrder([
    request,
    request,
    deliver,
    { ...deliver, sent: 1, n: 2 },
    { ...deliver, sent: 2 },
    deliver,
    timer,
  ]);
  expect(deliveries(run, 'ping').map(([, , , n]) => n)).toEqual([21, 11, 20, 21]);
  expect(eventsOfKind(run, 'timer')).toEqual([[7070, 'b']]);
  expect(run.result.virtualMicros).toBe(7070);
  expect(run.result).not.toHaveProperty('skippedSteps');
});

it.each<OrderedStep>([
  { ...deliver, from: 'c' },
  { ...deliver, node: 'a' },
  { ...deliver, message: 'x' },
  { ...deliver, sent: 1, n: 3 },
  { ...timer, node: 'a' },
  { ...timer, timer: 'x' },
  { ...request, node: 'x' },
  { ...request, node: 'c' },
  { ...request, body: 1 },
  { kind: 'start', node: 'a' },
  { ...request, crashAtSave: 1 },
])('skips the impossible step %j', (step) => {
  const run = runInOrder([request, { kind: 'crash', node: 'c' }, step, { kind: 'start', node: 'c' }], {
    system: { faultModel: { down: 1 } },
  });
  expect(run.result.skippedSteps).toEqual([3]);
});

it('starts a node late if that is its first step, and crashes it only within the named step', () => {
  const run = runInOrder([
    { kind: 'start', node: 'a' },
    { ...request, crashAtSave: 2 },
    request,
    { ...request, crashAtSave: 1 },
    request,
  ]);
  expect(run.result.skippedSteps).toEqual([5]);
});
