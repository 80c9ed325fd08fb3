import { describe, expect, it } from 'vitest';
import { addInjected, formatInjected } from './injected.ts';

describe('the summary of injected faults', () => {
  it.each([
    [
      { latency: [50_000, 200_000], faults: { isolate: 2, partition: 1 } },
      'latency 50–200 ms, 1 partition, 2 isolations',
    ],
    [{ latency: [300, 1_700], faults: { start: 3, heal: 1 } }, 'latency 300 µs to 1.7 ms, no faults'],
    [{ latency: [1_000, 1_000], faults: { pause: 1 } }, 'latency 1 ms, 1 pause'],
    [{ faults: { crash: 1, cut: 2, flap: 1, pause: 3, slow: 1 } }, '1 crash, 7 other faults'],
    [{ faults: { clog: 1, cut: 2, flap: 1, pause: 3, slow: 1 } }, '8 faults'],
    [{ latency: [61e6, 62e6], faults: { crash: 0 } }, 'latency 1 min 1 s to 1 min 2 s, no faults'],
    [{ faults: { z: 1, y: 1, x: 1, pause: 1 } }, '1 pause, 1 x, 1 y, 1 z'],
  ] as const)('is formatted as one line: %j', (injected, text) => {
    expect(formatInjected(injected)).toBe(text);
  });

  it('adds up over runs', () => {
    const sum = addInjected(
      { latency: [5, 20], faults: { crash: 1 } },
      { latency: [10, 30], faults: { crash: 2, cut: 1 } },
    );
    expect(sum).toEqual({ latency: [5, 30], faults: { crash: 3, cut: 1 } });
  });
});
