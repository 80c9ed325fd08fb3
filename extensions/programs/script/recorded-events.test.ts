import { expect, it } from 'vitest';
import { RecordedEvents } from './recorded-events.ts';

it('keeps the last 100,000 events once it has twice as many', () => {
  const trace = new RecordedEvents();
  for (let at = 1; at < 200_000; at += 1) trace.event(at as never);
  expect({
    lengthBefore: trace.events.length,
    isAccepted: trace.event(0 as never),
    oldestKept: trace.events[0],
  }).toEqual({ lengthBefore: 199_999, isAccepted: true, oldestKept: 100_001 });
});
