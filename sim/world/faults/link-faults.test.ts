import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import { countBetween, deliveryTimes, chatterScript } from '../../testing/chatter-script.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { Script } from '../../testing/scripted-process.ts';
import { deliveries, runScripted } from '../../testing/scripted-run.ts';
import type { ScriptedRunResult, ScriptedRun } from '../../testing/scripted-run.ts';

function talking(fault: Fault, rest: ScriptedRun = {}): ScriptedRunResult {
  return runScripted({ script: chatterScript, faults: [[500 * MILLISECOND, fault]], ...rest });
}

describe('a network fault', () => {
  it('isolate: cuts a node off from its group in both directions, until it ends', () => {
    const run = talking({ kind: 'isolate', node: 'a', for: 200 * MILLISECOND });
    for (const from of ['a', 'b']) {
      const times = deliveryTimes(run, from);
      expect(countBetween(times, 0, 500)).toBe(49);
      expect(countBetween(times, 500, 701)).toBe(0);
      expect(countBetween(times, 701, 1000)).toBe(29);
    }
  });

  it('isolate: keeps the links to clients, unless the fault includes them', () => {
    const withClient: ScriptedRun = {
      members: ['a', 'c'],
      clients: ['b'],
      script: { ...chatterScript, input: toClient },
    };
    const reached = talking({ kind: 'isolate', node: 'a' }, withClient);
    expect(countBetween(deliveryTimes(reached, 'a'), 500, 1000)).toBeGreaterThan(40);
    const apart = talking({ kind: 'isolate', node: 'a', clients: true }, withClient);
    expect(countBetween(deliveryTimes(apart, 'a'), 500, 1000)).toBe(0);
  });

  it('drops what is in flight on a link when it is cut', () => {
    const run = talking(
      { kind: 'cut', link: { from: 'a', to: 'b' }, for: 5 * MILLISECOND },
      { network: { latency: [100 * MILLISECOND, 100 * MILLISECOND] } },
    );
    const times = deliveryTimes(run, 'a');
    // Messages sent before 500 ms and due after it are lost. Those sent from 510 ms on arrive.
    expect(times.filter((time) => time >= 500 && time < 610)).toEqual([]);
    expect(times).toContain(610);
    expect(run.result.counts.dropped).toBe(11);
  });

  it('cut: stops one direction only', () => {
    const run = talking({ kind: 'cut', link: { from: 'a', to: 'b' } });
    expect(countBetween(deliveryTimes(run, 'a'), 500, 1000)).toBe(0);
    expect(countBetween(deliveryTimes(run, 'b'), 500, 1000)).toBe(50);
  });

  it('partition: cuts between groups, not within them, and leaves nodes in no group alone', () => {
    const apart = talking({ kind: 'partition', groups: [['a'], ['b', 'c']] });
    expect(countBetween(deliveryTimes(apart, 'a'), 500, 1000)).toBe(0);
    const together = talking({ kind: 'partition', groups: [['a', 'b'], ['c']] });
    expect(countBetween(deliveryTimes(together, 'a'), 500, 1000)).toBe(50);
    const outside = talking({ kind: 'partition', groups: [['a'], ['c']] });
    expect(countBetween(deliveryTimes(outside, 'a'), 500, 1000)).toBe(50);
  });

  it('partition, one way: the first group can send, but receives nothing', () => {
    const run = talking({ kind: 'partition', groups: [['a'], ['b', 'c']], oneWay: true });
    expect(countBetween(deliveryTimes(run, 'a'), 500, 1000)).toBe(50);
    expect(countBetween(deliveryTimes(run, 'b'), 500, 1000)).toBe(0);
  });

  it.each([
    ['a node', 'a'],
    ['a link', { from: 'a', to: 'b' }],
  ])('flap: cuts and restores %s in turn', (_name, target) => {
    const run = talking({ kind: 'flap', target, down: 100 * MILLISECOND, up: 50 * MILLISECOND });
    const times = deliveryTimes(run, 'a');
    expect(countBetween(times, 500, 601)).toBe(0);
    expect(countBetween(times, 601, 650)).toBe(4);
    expect(countBetween(times, 650, 751)).toBe(0);
    expect(countBetween(times, 751, 800)).toBe(4);
  });

  it('slow: gives a link its own latency', () => {
    const run = talking({
      kind: 'slow',
      target: { from: 'a', to: 'b' },
      latency: [7_000, 7_000],
      for: SECOND,
    });
    expect(countBetween(deliveryTimes(run, 'a'), 506.9, 507.1)).toBe(1);
    expect(countBetween(deliveryTimes(run, 'b'), 500.9, 501.1)).toBe(1);
  });

  it('lossy and duplicate: lose and duplicate messages at the given rates', () => {
    const lossy = talking({ kind: 'lossy', target: 'a', loss: 1, for: 100 * MILLISECOND });
    expect(countBetween(deliveryTimes(lossy, 'a'), 502, 601)).toBe(0);
    expect(lossy.result.counts.lost).toBe(20);
    const doubled = talking({ kind: 'duplicate', target: 'a', rate: 1, for: 100 * MILLISECOND });
    expect(doubled.result.counts.duplicated).toBe(20);
  });

  it('clog: holds back what is sent, and delivers it in order when it ends', () => {
    const run = talking(
      { kind: 'clog', link: { from: 'a', to: 'b' }, for: 95 * MILLISECOND },
      { network: { latency: [0, 30 * MILLISECOND] } },
    );
    const held = deliveries(run, 'word').filter(([at, to]) => to === 'b' && at >= 595 * MILLISECOND);
    const sentDuring = held.slice(0, 10).map(([, , , n]) => n);
    expect(sentDuring).toEqual([...sentDuring].sort((x, y) => x - y));
    // No message that was sent during the clog arrived before its end, and none was lost.
    const early = deliveries(run, 'word').filter(([at, to]) => to === 'b' && at > 531_000 && at < 595_000);
    expect(early).toEqual([]);
    expect(run.result.counts.lost + run.result.counts.dropped).toBe(0);
  });

  it('clog: loses the held messages when the link is cut', () => {
    const run = runScripted({
      script: chatterScript,
      faults: [
        [500 * MILLISECOND, { kind: 'clog', link: { from: 'a', to: 'b' }, for: 200 * MILLISECOND }],
        [605 * MILLISECOND, { kind: 'cut', link: { from: 'a', to: 'b' }, for: 5 * MILLISECOND - 1 }],
      ],
    });
    expect(run.result.counts.dropped).toBe(11);
  });

  it.each([
    ['all', 'all' as const],
    ['the node', 'a'],
    ['the link', { from: 'a', to: 'b' }],
  ])('heal %s: ends the faults that affect it', (_name, target) => {
    const run = runScripted({
      script: chatterScript,
      faults: [
        [500 * MILLISECOND, { kind: 'isolate', node: 'a' }],
        [510 * MILLISECOND, { kind: 'lossy', target: 'a', loss: 1 }],
        [600 * MILLISECOND, { kind: 'heal', target }],
      ],
    });
    expect(countBetween(deliveryTimes(run, 'a'), 502, 600)).toBe(0);
    expect(countBetween(deliveryTimes(run, 'a'), 601, 1000)).toBeGreaterThan(38);
  });

  it('heal a node: leaves the rest of a partition as it is', () => {
    const run = runScripted({
      members: ['a', 'b', 'c'],
      script: chatterScript,
      faults: [
        [500 * MILLISECOND, { kind: 'partition', groups: [['a'], ['b'], ['c']] }],
        [600 * MILLISECOND, { kind: 'heal', target: 'c' }],
      ],
    });
    expect(countBetween(deliveryTimes(run, 'a'), 500, 1000)).toBe(0);
  });

  it('combines with others on the same link: the worst applies, and each ends independently', () => {
    const link = { from: 'a', to: 'b' };
    const run = runScripted({
      script: chatterScript,
      faults: [
        [200 * MILLISECOND, { kind: 'cut', link, for: 400 * MILLISECOND }],
        [300 * MILLISECOND, { kind: 'isolate', node: 'a', for: 100 * MILLISECOND }],
        [700 * MILLISECOND, { kind: 'slow', target: link, latency: [5_000, 5_000], for: 200 * MILLISECOND }],
        [750 * MILLISECOND, { kind: 'slow', target: 'a', latency: [3_000, 3_000], for: 50 * MILLISECOND }],
      ],
    });
    const fromA = deliveryTimes(run, 'a');
    const fromB = deliveryTimes(run, 'b');
    expect(countBetween(fromA, 200, 601)).toBe(0);
    expect(countBetween(fromB, 300, 401)).toBe(0);
    expect(countBetween(fromB, 401, 500)).toBeGreaterThan(8);
    expect(fromA).toContain(765);
    expect(fromB).toContain(763);
    expect(fromA).toContain(815);
    expect(fromB).toContain(811);
  });

  it.each([
    [0.2, 1],
    [1, 0.2],
  ])('loses and duplicates at the higher of the rates %s and %s', (first, second) => {
    const target = { from: 'a', to: 'b' };
    const run = runScripted({
      script: chatterScript,
      faults: [
        [500 * MILLISECOND, { kind: 'lossy', target, loss: first }],
        [500 * MILLISECOND, { kind: 'lossy', target, loss: second }],
        [500 * MILLISECOND, { kind: 'duplicate', target: { from: 'b', to: 'a' }, rate: first }],
        [500 * MILLISECOND, { kind: 'duplicate', target: { from: 'b', to: 'a' }, rate: second }],
      ],
      chaos: 995 * MILLISECOND,
    });
    expect(run.result.counts).toMatchObject({ lost: 50, duplicated: 50 });
  });

  it('does not affect the random draws of other links', async () => {
    const jitter: ScriptedRun = { script: chatterScript, network: { latency: [0, 9 * MILLISECOND] } };
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 999 }), (seed) => {
        const plain = deliveryTimes(runScripted({ ...jitter, seed }), 'b');
        const cut = runScripted({
          ...jitter,
          seed,
          faults: [[300_000, { kind: 'cut', link: { from: 'a', to: 'b' }, for: 100_000 }]],
        });
        expect(deliveryTimes(cut, 'b')).toEqual(plain);
      }),
      { numRuns: 20, seed: 1 },
    );
  });
});

/** Like {@link chatterScript}, but from `a` to the third node, which is the client. */
const toClient: NonNullable<Script['input']> = (input, out, state) => {
  if (input.kind !== 'timer') return;
  out.setTimer(0, 10 * MILLISECOND, 10 * MILLISECOND);
  if (state.self === 0) out.send(2, payloadOf('word'));
};

describe('the fault redeliver', () => {
  const REDELIVER = { kind: 'redeliver', node: 'b' } as const;

  /** Returns the send times of the messages from a that arrive at 500 ms and are older than the latency. */
  const lateCopies = (...earlier: (readonly [number, Fault])[]) =>
    runScripted({ script: chatterScript, faults: [...earlier, [500 * MILLISECOND, REDELIVER]] })
      .events.filter(({ e, t, from, sentAt }) => e === 'deliver' && from === 'a' && t - sentAt > MILLISECOND)
      .map(({ t, sentAt }) => [sentAt, t]);

  it('delivers the first message of a link again, with its original send time', () => {
    expect(lateCopies()).toEqual([[10 * MILLISECOND, 500 * MILLISECOND]]);
  });

  it('does so although the link has been cut in between', () => {
    expect(lateCopies([100 * MILLISECOND, { kind: 'isolate', node: 'b', for: MILLISECOND }])).toHaveLength(1);
  });

  it.each(['a', 'b'])('delivers the last message before a crash of %s, if asked to', (node) => {
    const { events } = runScripted({
      script: chatterScript,
      faults: [
        [105 * MILLISECOND, { kind: 'crash', node, for: 100 * MILLISECOND }],
        [502 * MILLISECOND, { ...REDELIVER, messages: 'last' }],
      ],
    });
    const copies = events.filter(
      ({ e, t, from }) => e === 'deliver' && from === 'a' && t === 502 * MILLISECOND,
    );
    expect(copies.map(({ sentAt }) => sentAt)).toEqual([100 * MILLISECOND]);
  });

  it('delivers nothing over a link that is cut', () => {
    expect(lateCopies([100 * MILLISECOND, { kind: 'isolate', node: 'b' }])).toEqual([]);
  });
});
