import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { FaultTrigger } from '../../primitives/plan/fault-plan.ts';
import type { Monitor, PropertyFamily } from '../../checks/property/property.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { Script, ScriptTypes } from '../../testing/scripted-process.ts';
import { deliveries, eventsOfKind, runScripted, startScripted } from '../../testing/scripted-run.ts';
import type { ScriptedRun } from '../../testing/scripted-run.ts';

/** Node `a` sends 1, saves, sends 2, saves, and sends 3. The other nodes only receive. */
const threeWords: Script = {
  start(self, out) {
    if (self !== 0) return;
    out.send(1, payloadOf('word', 1));
    out.save(payloadOf('image', 1));
    out.send(1, payloadOf('word', 2));
    out.save(payloadOf('image', 2));
    out.send(1, payloadOf('word', 3));
  },
};

const tenMillis: ScriptedRun = { script: threeWords, diskLatency: [10 * MILLISECOND, 10 * MILLISECOND] };

function said(setup: ScriptedRun): number[] {
  return deliveries(runScripted(setup), 'word').map(([, , , n]) => n);
}

describe('the effects of a step', () => {
  it('are released in order, each after the preceding saves, which run sequentially', () => {
    expect(deliveries(runScripted(tenMillis), 'word')).toEqual([
      [1 * MILLISECOND, 'b', 'a', 1],
      [11 * MILLISECOND, 'b', 'a', 2],
      [21 * MILLISECOND, 'b', 'a', 3],
    ]);
  });

  it('are all released at once if saves take no time, and the saves are durable', () => {
    const world = startScripted({ script: threeWords });
    world.step();
    expect(world.view.now).toBe(0);
    expect(world.view.durable(0)).toEqual(payloadOf('image', 2));
    expect(world.view.state(0)?.self).toBe(0);
    expect(said({ script: threeWords })).toEqual([1, 2, 3]);
  });

  it.each<[string, FaultTrigger, number[], number]>([
    ['begins its first save: that and all that follows is lost', { on: 'save', n: 1 }, [1], 0],
    ['begins its second save: the first stays', { on: 'save', n: 2 }, [1, 2], 1],
    ['has its first save durable: nothing after it is released', { on: 'saved', n: 1 }, [1], 1],
    ['has its second save durable', { on: 'saved', n: 2 }, [1, 2], 2],
    ['has sent once', { on: 'send', n: 1 }, [1], 0],
    ['has sent twice', { on: 'send', n: 2, message: 'word' }, [1, 2], 1],
  ])('can be cut short by a crash when the node %s', (_name, when, heard, image) => {
    for (const diskLatency of [[0, 0] as const, [10 * MILLISECOND, 10 * MILLISECOND] as const]) {
      const setup: ScriptedRun = {
        script: {
          input: (input, out) => {
            if (input.kind !== 'request') return;
            threeWords.start?.(0, out, { self: 0, incarnation: 0, disk: { kind: 'blank' }, received: [] }, 0);
          },
        },
        diskLatency,
        requests: [{ at: 2, node: 'a', body: payloadOf('go') }],
        faults: [[1, { kind: 'crash', node: 'a', when }]],
      };
      const words = said(setup).filter((n) => n > 0);
      expect(words).toEqual(heard);
      const world = startScripted(setup);
      while (world.step());
      expect(world.view.durable(0)?.n ?? 0).toBe(image);
      expect(world.result().counts.crashes).toBe(1);
    }
  });

  it.each<[string, FaultTrigger, number[]]>([
    ['begins its second save: the save goes on', { on: 'save', n: 2 }, [1]],
    ['has its first save durable: what follows it is cut', { on: 'saved', n: 1 }, [1]],
    ['has sent: that is in flight, and lost', { on: 'send', n: 1 }, []],
    ['has sent for the last time', { on: 'send', n: 3, message: 'word' }, [1, 2]],
  ])('continue in a node that is isolated as it %s', (_name, when, heard) => {
    const setup: ScriptedRun = {
      ...tenMillis,
      script: {
        input: (input, out) => {
          if (input.kind !== 'request') return;
          threeWords.start?.(0, out, { self: 0, incarnation: 0, disk: { kind: 'blank' }, received: [] }, 0);
        },
      },
      network: { latency: [MILLISECOND, MILLISECOND] },
      requests: [
        { at: 2, node: 'a', body: payloadOf('go') },
        { at: SECOND / 2, node: 'a', body: payloadOf('go') },
      ],
      faults: [[1, { kind: 'isolate', node: 'a', when, for: SECOND / 4 }]],
    };
    // At the second request the links are restored, and the fault has been consumed.
    expect(said(setup).filter((n) => n > 0)).toEqual([...heard, 1, 2, 3]);
    const world = startScripted(setup);
    while (world.step());
    const { counts } = world.result();
    expect(world.view.durable(0)?.n).toBe(2);
    expect(counts.crashes).toBe(0);
    expect(counts.faults).toEqual({ isolate: 1 });
  });

  it('can trigger several armed faults at once, and a crash disarms the rest', () => {
    const at = (n: number) => ({ on: 'send', n }) as const;
    const setup: ScriptedRun = {
      script: {
        input: (input, out) => {
          if (input.kind !== 'request') return;
          threeWords.start?.(0, out, { self: 0, incarnation: 0, disk: { kind: 'blank' }, received: [] }, 0);
        },
      },
      requests: [
        { at: 2, node: 'a', body: payloadOf('go') },
        { at: SECOND / 2, node: 'a', body: payloadOf('go') },
      ],
      faults: [
        [1, { kind: 'isolate', node: 'a', when: at(2), for: 5 }],
        [1, { kind: 'crash', node: 'a', when: at(2), for: 5 }],
        [1, { kind: 'crash', node: 'a', when: at(4), for: 5 }],
      ],
    };
    const world = startScripted(setup);
    while (world.step());
    expect(world.result().counts.faults).toEqual({ isolate: 1, crash: 1 });
  });

  it('trigger an armed crash only with the kind of message that it names', () => {
    const run = runScripted({
      script: {
        input(input, out) {
          if (input.kind !== 'request') return;
          out.send(1, payloadOf('ping', 1));
          out.send(1, payloadOf('pong', 2));
          out.send(1, payloadOf('word', 3));
        },
      },
      requests: [{ at: 2, node: 'a', body: payloadOf('go') }],
      faults: [[1, { kind: 'crash', node: 'a', when: { on: 'send', n: 1, message: 'pong' }, for: 100 }]],
    });
    expect(run.events.filter(({ e, node }) => e === 'deliver' && node === 'b')).toHaveLength(2);
    expect(eventsOfKind(run, 'start').filter(([, node]) => node === 'a')).toEqual([
      [0, 'a'],
      [102, 'a'],
    ]);
    expect(run.result.counts.faults).toEqual({ crash: 1 });
  });

  it('after an unsynced save are lost in a crash, while those already released are delivered', () => {
    const run = runScripted({
      ...tenMillis,
      network: { latency: [50 * MILLISECOND, 50 * MILLISECOND] },
      faults: [[15 * MILLISECOND, { kind: 'crash', node: 'a' }]],
    });
    expect(deliveries(run, 'word').map(([, , , n]) => n)).toEqual([1, 2]);
  });

  it('ignore the completion of a save that an earlier incarnation lost in a crash', () => {
    const run = runScripted({
      ...tenMillis,
      members: ['a', 'b'],
      faults: [[4 * MILLISECOND, { kind: 'crash', node: 'a', for: MILLISECOND }]],
    });
    // The second incarnation starts its save at 5 ms. The first one's completion event, at 10 ms, must not
    // complete it.
    expect(eventsOfKind(run, 'durable').map(([at]) => at / MILLISECOND)).toEqual([15, 25]);
  });

  it('end with a halt', () => {
    const run = runScripted({
      script: {
        start(self, out) {
          out.send(1, payloadOf('word', self));
          if (self === 0) out.halt('unsafe');
          out.send(1, payloadOf('word', 10 + self));
        },
      },
    });
    expect(deliveries(run, 'word').map(([, , , n]) => n)).toEqual([0, 1, 11, 2, 12]);
    expect(run.events[0]?.['effects']).toContainEqual({ down: 'a', reason: 'unsafe' });
  });
});

describe('a node that waits for its disk', () => {
  const echo: ScriptedRun = {
    script: {
      timers: ['alarm'],
      start(self, out) {
        if (self !== 0) return;
        out.setTimer(0, 5 * MILLISECOND, 5 * MILLISECOND);
        out.save(payloadOf('image'));
      },
      input(input, out) {
        if (input.kind === 'request') out.send(1, payloadOf('word', input.body.n));
        if (input.kind === 'timer') out.send(1, payloadOf('word', -1));
      },
    },
    diskLatency: [10 * MILLISECOND, 10 * MILLISECOND],
    requests: [3, 7].map((at) => ({ at: at * MILLISECOND, node: 'a', body: payloadOf('ask', at) })),
  };

  it('queues requests, messages and timers, and then handles them in order', () => {
    const run = runScripted(echo);
    expect(deliveries(run, 'word').map(([at, , , n]) => [at / MILLISECOND, n])).toEqual([
      [11, 3],
      [11, -1],
      [11, 7],
    ]);
  });

  it('takes no input between two saves of one step, nor during the second', () => {
    const requests = [5, 15].map((at) => ({ at: at * MILLISECOND, node: 'a', body: payloadOf('ask') }));
    const run = runScripted({ ...tenMillis, requests });
    expect(eventsOfKind(run, 'request')).toEqual([
      [20 * MILLISECOND, 'a'],
      [20 * MILLISECOND, 'a'],
    ]);
  });

  it('shows its new state and its durable image only when the save is durable', () => {
    const world = startScripted(echo);
    while (world.view.events < 3) world.step();
    expect(world.view.state(0)).toBeUndefined();
    expect(world.view.durable(0)).toBeUndefined();
    expect(world.view.savingSince(0)).toBe(0);
    world.step();
    expect(world.view.now).toBe(10 * MILLISECOND);
    expect(world.view.state(0)?.self).toBe(0);
    expect(world.view.durable(0)).toEqual(payloadOf('image'));
    expect(world.view.savingSince(0)).toBe(-1);
  });

  it('drops a queued timer expiry if the timer was cleared or restarted', () => {
    const run = runScripted({
      script: {
        timers: ['cleared', 'moved'],
        start(self, out) {
          if (self !== 0) return;
          out.setTimer(0, 5, 5);
          out.setTimer(1, 5, 5);
          out.save(payloadOf('image'));
          out.clearTimer(0);
          out.setTimer(1, 100, 100);
        },
        input(input, out) {
          if (input.kind === 'timer') out.send(1, payloadOf('word', input.timer));
        },
      },
      diskLatency: [10, 10],
      network: { latency: [0, 0] },
    });
    expect(deliveries(run, 'word')).toEqual([[110, 'b', 'a', 1]]);
  });
});

describe('monitors', () => {
  it('learn which message the network has lost', () => {
    const lost: number[][] = [];
    const family: PropertyFamily<ScriptTypes> = {
      name: 'listener',
      properties: [{ id: 'listens', sentence: 'It listens.', requirements: [], kind: 'always' }],
      monitor: () => ({ onLost: (from, to) => void lost.push([from, to]) }),
    };
    runScripted({ script: threeWords, network: { loss: 1 }, families: [family] });
    expect(lost).toEqual([
      [0, 1],
      [0, 1],
      [0, 1],
    ]);
  });

  it('see a step with instant saves before the effects that follow its last save', () => {
    const heard: string[] = [];
    const family: PropertyFamily<ScriptTypes> = {
      name: 'listener',
      properties: [{ id: 'listens', sentence: 'It listens.', requirements: [], kind: 'always' }],
      monitor: () => ({
        onSend: (_from, _to, { n }) => void heard.push(`send ${n}`),
        onDurable: (_node, _before, { n }) => void heard.push(`durable ${n}`),
        onStep: (node) => void heard.push(`step ${node}`),
      }),
    };
    runScripted({ script: threeWords, members: ['a', 'b'], families: [family], chaos: 10 });
    expect(heard).toEqual(['send 1', 'durable 1', 'send 2', 'durable 2', 'step 0', 'send 3', 'step 1']);
  });

  it('see a step when its saves are durable, between the effects before and after them', () => {
    const heard: string[] = [];
    const monitor: Monitor<ScriptTypes> = {
      onSend: (_from, _to, { n }) => void heard.push(`send ${n}`),
      onSaving: (_node, { n }) => void heard.push(`saving ${n}`),
      onDurable: (_node, before, { n }) => void heard.push(`durable ${before?.n ?? 'blank'} → ${n}`),
      onStep: (node, before, after, input) =>
        void heard.push(
          `step ${node} ${before === undefined ? 'first' : 'later'} ${input?.kind ?? 'start'} ${after.self}`,
        ),
      onStart: (node) => void heard.push(`start ${node}`),
    };
    const family: PropertyFamily<ScriptTypes> = {
      name: 'listener',
      properties: [{ id: 'listens', sentence: 'It listens.', requirements: [], kind: 'always' }],
      monitor: () => monitor,
    };
    runScripted({ ...tenMillis, members: ['a', 'b'], families: [family], chaos: 22 * MILLISECOND });
    expect(heard).toEqual([
      'start 0',
      'send 1',
      'saving 1',
      'start 1',
      'step 1 first start 1',
      'step 1 later receive 1',
      'durable blank → 1',
      'send 2',
      'saving 2',
      'step 1 later receive 1',
      'durable 1 → 2',
      'step 0 first start 0',
      'send 3',
      'step 1 later receive 1',
    ]);
  });
});
