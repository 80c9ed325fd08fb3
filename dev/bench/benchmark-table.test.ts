import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { budgetOf, formatInteger } from './performance-budget.ts';
import type { Samples } from './samples.ts';
import { tableOf } from './benchmark-table.ts';
import { samplesArbitrary } from './testing/samples-arbitrary.ts';

const speed = { messagesPerSecond: 2_500_000, eventsPerSecond: 3_000_000, virtualPerReal: 45_000 };
const load = { bare: [speed], checked: [speed], nullBeside: [15_000_000] };

/** Samples that meet the whole budget, on a machine as fast as the budget's reference machine. */
const good: Samples = {
  nullEventsPerSecond: [15_000_000],
  otherNulls: [{ queue: 'event objects in a binary heap', pending: 200, eventsPerSecond: [9_400_000] }],
  loads: [
    { name: 'rest', ...load },
    { name: '1/s', ...load },
    { name: '10/s', ...load },
  ],
  controllers: [
    { nodes: 5, checked: [{ messagesPerSecond: 700_000, eventsPerSecond: 900_000, virtualPerReal: 5_500 }] },
  ],
  scaling: [
    { nodes: 3, nsPerEvent: [300] },
    { nodes: 101, nsPerEvent: [900] },
  ],
  memory: [
    { virtualMinutes: 5, heapMb: 10 },
    { virtualMinutes: 30, heapMb: 10.1 },
  ],
};

function missed(samples: Samples): string[] {
  return budgetOf(samples)
    .filter((line) => !line.met)
    .map((line) => line.what);
}

describe('the budget', () => {
  it('is met if every figure meets its target', () => {
    expect(missed(good)).toEqual([]);
  });

  it('has higher targets on a faster machine', () => {
    expect(missed({ ...good, nullEventsPerSecond: [46_000_000] })).toContain('checked, rest: events/s');
  });

  it('uses the median ratio to the null protocol measured in the same round', () => {
    const rounds = (nullBeside: readonly number[]): Samples => ({
      ...good,
      loads: [{ name: '1/s', bare: [speed, speed, speed], checked: [speed, speed, speed], nullBeside }],
    });
    expect(missed(rounds([37e6, 90e6, 35e6]))).toEqual(['checked, 1/s: share of the null protocol']);
    expect(missed(rounds([35e6, 90e6, 35e6]))).toEqual([]);
  });

  it('counts the best of several rounds', () => {
    const slow = { messagesPerSecond: 800_000, eventsPerSecond: 900_000, virtualPerReal: 1000 };
    const rounds = (checked: Samples['loads'][0]['checked']): Samples => ({
      ...good,
      loads: [{ name: '1/s', bare: [speed], checked, nullBeside: checked.map(() => 15_000_000) }],
    });
    expect(missed(rounds([slow, speed]))).toEqual([]);
    expect(missed(rounds([slow, slow]))).toEqual([
      'checked, 1/s: events/s',
      'checked, 1/s: share of the null protocol',
    ]);
  });

  it('sets a speed target only for five controllers, not for larger clusters', () => {
    const crawling = { messagesPerSecond: 100, eventsPerSecond: 100, virtualPerReal: 4_999 };
    const going = { ...crawling, virtualPerReal: 5_000 };
    const measured = (nodes: number): Samples => ({
      ...good,
      controllers: [{ nodes, checked: [crawling, crawling] }],
    });
    expect(missed(measured(5))).toEqual(['checked, 5 controllers: virtual seconds per second']);
    expect(missed(measured(25))).toEqual([]);
    expect(missed({ ...good, controllers: [{ nodes: 5, checked: [crawling, going] }] })).toEqual([]);
  });

  it('is missed by a cost that grows faster than log n and by a heap that grows', () => {
    const steep = { nodes: 101, nsPerEvent: [1500] };
    expect(missed({ ...good, scaling: [...good.scaling.slice(0, 1), steep] })).toEqual([
      'cost per event from 3 to 101 nodes, against log n',
    ]);
    const full = { virtualMinutes: 30, heapMb: 12 };
    expect(missed({ ...good, memory: [...good.memory.slice(0, 1), full] })).toEqual([
      'heap after the last virtual minute, against the first',
    ]);
  });
});

describe('the table', () => {
  it('shows every figure with its best round, and the verdict on every line of the budget', () => {
    expect(tableOf(good)).toMatchInlineSnapshot(`
      "Medians of 1 round, in turns, in one process; in brackets the best.

      Null protocol: each message sends one reply, and nothing else happens
        queue                                            pending                 events/s
        event objects in a timing wheel (the reference)       20  15,000,000 (15,000,000)
        event objects in a binary heap                       200    9,400,000 (9,400,000)

      Raft: 5 nodes, delays 50–200 ms, heartbeats every 150 ms, in steady state
        proposals  properties                messages/s               events/s      virtual s/s  of null
        rest       none (bare)    2,500,000 (2,500,000)  3,000,000 (3,000,000)  45,000 (45,000)    1/5.0
                   all (checked)  2,500,000 (2,500,000)  3,000,000 (3,000,000)  45,000 (45,000)    1/5.0
        1/s        none (bare)    2,500,000 (2,500,000)  3,000,000 (3,000,000)  45,000 (45,000)    1/5.0
                   all (checked)  2,500,000 (2,500,000)  3,000,000 (3,000,000)  45,000 (45,000)    1/5.0
        10/s       none (bare)    2,500,000 (2,500,000)  3,000,000 (3,000,000)  45,000 (45,000)    1/5.0
                   all (checked)  2,500,000 (2,500,000)  3,000,000 (3,000,000)  45,000 (45,000)    1/5.0

      Controllers: the documented settings, delays 50–200 ms, all properties, in steady state
        nodes         messages/s           events/s    virtual s/s
            5  700,000 (700,000)  900,000 (900,000)  5,500 (5,500)

      Growth with the cluster: checked, at rest
        nodes       3  101
        ns/event  300  900

      Memory: checked, 10 proposals a second, no trace, after garbage collection
        virtual minutes      5     30
        heap MB          10.00  10.10

      Budget, absolute figures times 1.00 for this machine's null protocol
             what                                                      wanted                   seen
        met  checked, rest: events/s                                   at least 1,000,000  3,000,000
        met  checked, rest: messages/s, more than etcd/raft unchecked  at least 790,000    2,500,000
        met  checked, rest: share of the null protocol                 at least 1/12           1/5.0
        met  bare, rest: messages/s                                    at least 2,000,000  2,500,000
        met  checked, rest: virtual seconds per second                 at least 20,000        45,000
        met  checked, 1/s: events/s                                    at least 1,000,000  3,000,000
        met  checked, 1/s: messages/s, more than etcd/raft unchecked   at least 730,000    2,500,000
        met  checked, 1/s: share of the null protocol                  at least 1/12           1/5.0
        met  checked, 10/s: events/s                                   at least 1,000,000  3,000,000
        met  checked, 10/s: messages/s, more than etcd/raft unchecked  at least 640,000    2,500,000
        met  checked, 10/s: share of the null protocol                 at least 1/12           1/5.0
        met  checked, 5 controllers: virtual seconds per second        at least 5,000          5,500
        met  cost per event from 3 to 101 nodes, against log n         at most 1.10             0.71
        met  heap after the last virtual minute, against the first     at most 1.10             1.01

      Every line of the budget is met."
    `);
  });

  it('names the missed targets', () => {
    const table = tableOf({ ...good, nullEventsPerSecond: [450_000_000] });
    expect(table).toMatch(/MISSED +checked, 10\/s: events\/s +at least 30,000,000 +3,000,000/);
    expect(table).not.toContain('Every line');
  });

  it('prints no NaN for any samples', async () => {
    await fc.assert(
      fc.property(samplesArbitrary, (samples) => {
        expect(tableOf(samples)).not.toMatch(/NaN|undefined|Infinity/);
      }),
      { seed: 1 },
    );
  });
});

describe('a grouped number', () => {
  it('has commas as thousands separators, and otherwise equals the number', async () => {
    expect(formatInteger(1234567.4)).toBe('1,234,567');
    await fc.assert(
      fc.property(fc.nat(), (value) => {
        expect(formatInteger(value)).toMatch(/^\d{1,3}(,\d{3})*$/);
        expect(Number(formatInteger(value).replaceAll(',', ''))).toBe(value);
      }),
      { seed: 1 },
    );
  });
});
