import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import { chatterScript } from '../../testing/chatter-script.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import { deliveries, runScripted } from '../../testing/scripted-run.ts';
import type { ScriptedRunResult, ScriptedRun } from '../../testing/scripted-run.ts';

describe('the network', () => {
  it('delivers every message within the latency range, and uses every value of it', () => {
    const run = runScripted({
      script: {
        start(self, out) {
          if (self === 0) for (let n = 0; n < 500; n += 1) out.send(1, payloadOf('word', n));
        },
      },
      network: { latency: [10, 14] },
    });
    const times = deliveries(run, 'word').map(([at]) => at);
    expect(times).toHaveLength(500);
    expect([...new Set(times)].sort()).toEqual([10, 11, 12, 13, 14]);
  });

  it('reorders messages if the order is any, and never if it is fifo', () => {
    const burst: ScriptedRun = {
      script: {
        start(self, out) {
          if (self === 0)
            for (let n = 0; n < 50; n += 1) out.send(1, payloadOf(n % 2 === 0 ? 'ping' : 'pong', n));
        },
      },
      network: { latency: [0, 100 * MILLISECOND] },
    };
    const order = (run: ScriptedRunResult): unknown[] =>
      [...deliveries(run, 'ping'), ...deliveries(run, 'pong')]
        .sort((x, y) => x[0] - y[0] || x[3] - y[3])
        .map(([, , , n]) => n);
    const sent = Array.from({ length: 50 }, (_, n) => n);
    expect(order(runScripted(burst))).not.toEqual(sent);
    expect(order(runScripted({ ...burst, network: { ...burst.network, order: 'fifo' } }))).toEqual(sent);
  });

  it("loses messages at the profile's rate", () => {
    const run = runScripted({
      script: chatterScript,
      network: { loss: 0.3 },
      chaos: 100 * SECOND + 5 * MILLISECOND,
    });
    const { sent, lost, delivered } = run.result.counts;
    expect(sent).toBe(20_000);
    expect(Math.abs(lost - 6_000)).toBeLessThan(300);
    expect(delivered).toBe(sent - lost);
  });

  it("duplicates messages at the profile's rate", () => {
    const run = runScripted({
      script: chatterScript,
      network: { duplicate: 0.3 },
      chaos: 100 * SECOND + 5 * MILLISECOND,
    });
    const { sent, duplicated, delivered } = run.result.counts;
    expect(Math.abs(duplicated - 6_000)).toBeLessThan(300);
    expect(delivered).toBe(sent + duplicated);
  });

  it('changes no delay when loss or duplication is switched on', () => {
    const jitter: ScriptedRun = { script: chatterScript, network: { latency: [0, 9 * MILLISECOND] } };
    const plain = deliveries(runScripted(jitter), 'word');
    const lossy = deliveries(runScripted({ ...jitter, network: { ...jitter.network, loss: 0.5 } }), 'word');
    expect(lossy.length).toBeLessThan(plain.length * 0.7);
    expect(plain).toEqual(expect.arrayContaining([...lossy]));
    const doubled = deliveries(
      runScripted({ ...jitter, network: { ...jitter.network, duplicate: 0.5 } }),
      'word',
    );
    expect(doubled).toEqual(expect.arrayContaining([...plain]));
  });

  it('sends messages sequentially, and no faster than its bandwidth', () => {
    const run = runScripted({
      script: {
        start(self, out) {
          if (self === 0) for (let n = 0; n < 3; n += 1) out.send(1, payloadOf('word', n));
        },
      },
      network: { bandwidth: 1_000, latency: [5, 5] },
      sizeOf: () => 10,
    });
    expect(deliveries(run, 'word').map(([at]) => at)).toEqual([10_005, 20_005, 30_005]);
  });

  it('gives clients a latency of their own', () => {
    const run = runScripted({
      members: ['a'],
      clients: ['x'],
      script: {
        start(self, out) {
          if (self === 0) out.send(1, payloadOf('word'));
        },
      },
      network: { latency: [1, 1], clientLatency: [77, 77] },
    });
    expect(deliveries(run, 'word')).toEqual([[77, 'x', 'a', 0]]);
  });
});
