import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { CALLBACK_CALL_OWNER, PROMISE_CALL_OWNER, TimerQueue } from './timer-queue.ts';
import type { Timer } from './timer-queue.ts';

const UNREFERENCED = { hasRef: () => false };

it('behaves like a list that is sorted by due time, and then by age', async () => {
  const owners = fc.constantFrom(null, UNREFERENCED, CALLBACK_CALL_OWNER, PROMISE_CALL_OWNER);
  const operation = fc.tuple(fc.constantFrom('add', 'add', 'cancel', 'take'), fc.nat(4), owners);
  await fc.assert(
    fc.property(fc.array(operation, { minLength: 30 }), (operations) => {
      const queue = new TimerQueue();
      let list: Timer[] = [];
      for (const [kind, n, owner] of operations) {
        if (kind === 'add') list.push(queue.add(n, () => {}, owner));
        else {
          const ended = kind === 'cancel' ? list[n] : list.find(({ due }) => due <= n);
          if (kind === 'take') expect(queue.take(n)).toBe(ended ?? null);
          if (ended !== undefined) ended.callback = null;
        }
        list = list.filter(({ callback }) => callback !== null).sort((a, b) => a.due - b.due);
        const own = list.filter((timer) => timer.owner !== null);
        const referenced = own.filter((timer) => timer.owner !== UNREFERENCED).length;
        expect(queue.pending).toHaveLength(list.length);
        expect(queue.owners).toHaveLength(referenced);
        expect(queue.hasProgramTimers).toBe(own.length > 0);
        expect(queue.keepsProgramAlive).toBe(referenced > 0);
        expect(queue.hasCachedKeepAlive).toBe(referenced > 0);
        expect(queue.nextDue).toEqual(list[0]?.due ?? null);
      }
    }),
    { seed: 1, numRuns: 20 },
  );
});
