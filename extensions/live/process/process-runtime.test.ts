import { describe, expect, it, vi } from 'vitest';
import { streams } from '../../../sim/index.ts';
import type { Input, Outbox, Process } from '../../../sim/index.ts';
import { ProcessRuntime } from './process-runtime.ts';
import type { ProcessHost } from './process-runtime.ts';

interface Types {
  readonly State: number;
  readonly Durable: number;
  readonly Message: string;
  readonly Request: (out: Outbox<Types>) => void;
  readonly Response: string;
  readonly Note: string;
}

/** A test process that performs the effects named in each request, and counts its steps. */
const obedient: Process<Types> = {
  timers: ['first', 'second'],
  start: () => 0,
  step(steps, input: Input<Types>, _now, out) {
    if (input.kind === 'request') input.body(out);
    else out.note(input.kind === 'timer' ? `timer ${input.timer}` : `received ${input.message}`);
    return steps + 1;
  },
};

/** Runs the test process and records its effects. Each save stays pending until the test completes it. */
function started(): {
  runtime: ProcessRuntime<Types>;
  done: string[];
  saves: { end(): void; fail(reason: Error): void }[];
} {
  const done: string[] = [];
  const saves: { end(): void; fail(reason: Error): void }[] = [];
  const runtime = new ProcessRuntime(obedient, {
    clock: () => Math.floor(performance.now() * 1000),
    save: (image) => {
      done.push(`saves ${image}`);
      return new Promise((end, fail) => saves.push({ end, fail }));
    },
    send: (to, message) => done.push(`sends ${message} to ${to}`),
    note: (text) => done.push(text),
    halted: (reason) => done.push(`halts: ${reason.split('\n')[0] ?? ''}`),
  });
  runtime.start(0, { kind: 'blank' }, 1);
  return { runtime, done, saves };
}

const settled = (): Promise<void> => new Promise((turn) => setImmediate(turn));
const after = (ms: number): Promise<void> => new Promise((over) => setTimeout(over, ms));
const nothing = (): void => {};

describe('a process on a real machine', () => {
  it('holds back messages and inputs until the preceding save is durable', async () => {
    const { runtime, done, saves } = started();
    runtime.request(
      (out) => {
        out.send(1, 'before');
        out.save(1);
        out.send(1, 'between');
        out.save(2);
        out.respond(1, 'after');
      },
      (response) => done.push(`answers ${response}`),
    );
    runtime.receive(2, 'more');
    await settled();
    expect(done.splice(0)).toEqual(['sends before to 1', 'saves 2']);
    saves[0]?.end();
    await settled();
    expect(done).toEqual(['sends between to 1', 'answers after', 'received more']);
  });

  it('handles all inputs that arrived during a save together, with a single save', async () => {
    const { runtime, done, saves } = started();
    for (const image of [1, 2, 3, 4]) {
      runtime.request((out) => {
        out.send(image, 'before');
        out.save(image);
        out.respond(image, String(image));
      }, done.push.bind(done));
    }
    expect(done.splice(0)).toEqual(['sends before to 1', 'saves 1']);
    saves[0]?.end();
    await settled();
    expect(done.splice(0)).toEqual(['1', 'sends before to 2', 'saves 4']);
    saves[1]?.end();
    await settled();
    expect(done).toEqual(['2', 'sends before to 3', '3', 'sends before to 4', '4']);
  });

  it('drops a queued request whose caller has given up, but not one that has no caller', async () => {
    const { runtime, done, saves } = started();
    const noting = (text: string) => (out: Outbox<Types>) => {
      out.note(text);
    };
    runtime.submit((out) => {
      out.save(1);
    });
    runtime.forget(runtime.request(noting('given up'), nothing));
    runtime.request(noting('awaited'), nothing);
    runtime.submit(noting('without a caller'));
    saves[0]?.end();
    await settled();
    expect(done).toEqual(['saves 1', 'awaited', 'without a caller']);
  });

  it('still takes the messages of peers when it is full for clients', async () => {
    const { runtime, done, saves } = started();
    runtime.submit((out) => {
      out.save(1);
    });
    for (let count = 0; count < 5_000; count += 1) runtime.request(nothing, nothing);
    expect(runtime.isFull).toBe(true);
    runtime.receive(2, 'a heartbeat');
    saves[0]?.end();
    await settled();
    expect({ isFull: runtime.isFull, last: done.at(-1) }).toEqual({
      isFull: false,
      last: 'received a heartbeat',
    });
  });

  it('never releases an effect that follows a save before that save is durable, in any interleaving', async () => {
    const random = streams('runtime').stream('steps');
    for (let round = 0; round < 50; round += 1) {
      let saved = 0;
      let durable = 0;
      const seen: number[] = [];
      const early: number[] = [];
      const host: ProcessHost<Types> = {
        clock: () => 0,
        save: async (image) => {
          await (random.int(0, 1) === 0 ? settled() : null);
          durable = image;
        },
        send: (effect, text) => {
          if (Number(text) > durable) early.push(effect);
          seen.push(effect);
        },
        note: () => {},
        halted: (reason) => {
          throw new Error(reason);
        },
      };
      const runtime = new ProcessRuntime(obedient, host);
      runtime.start(0, { kind: 'blank' }, 1);
      let effects = 0;
      for (let input = 0; input < 20; input += 1) {
        runtime.request((out) => {
          for (let effect = random.int(0, 4); effect > 0; effect -= 1) {
            if (random.int(0, 1) === 0) out.save((saved += 1));
            else out.send((effects += 1), String(saved));
          }
        }, nothing);
        if (random.int(0, 3) === 0) await settled();
      }
      const isOver = (): void => {
        expect(seen).toHaveLength(effects);
        expect(durable).toEqual(saved);
      };
      await vi.waitFor(isOver, { interval: 1 });
      expect(early).toEqual([]);
      expect(seen).toEqual(seen.toSorted((a, b) => a - b));
    }
  });

  it('fires the due timers on demand, each once', async () => {
    const { runtime, done } = started();
    runtime.request((out) => {
      out.setTimer(0, 0, 0);
      out.setTimer(1, 60_000_000, 60_000_000);
    }, nothing);
    runtime.fireDueTimers();
    expect(done).toEqual(['timer 0']);
    await after(5);
    expect(done).toEqual(['timer 0']);
    runtime.stop();
  });

  it('ignores a timer that was set again or cleared while it waited for a save', async () => {
    const { runtime, done, saves } = started();
    runtime.request((out) => {
      out.setTimer(0, 1000, 2000);
      out.setTimer(1, 1000, 2000);
      out.save(1);
      out.clearTimer(0);
    }, nothing);
    await after(10);
    expect(done.splice(0)).toEqual(['saves 1']);
    saves[0]?.end();
    await settled();
    expect(done).toEqual(['timer 1']);
  });

  it('ignores a fired timer that an earlier step in the same batch clears', async () => {
    const { runtime, done, saves } = started();
    runtime.request((out) => {
      out.setTimer(0, 0, 0);
      out.setTimer(1, 0, 0);
      out.save(1);
    }, nothing);
    runtime.request((out) => {
      out.clearTimer(0);
    }, nothing);
    await after(10);
    saves[0]?.end();
    await settled();
    expect(done).toEqual(['saves 1', 'timer 1']);
  });

  it('drops messages, but never requests, when too many inputs wait for a save', async () => {
    const { runtime, done, saves } = started();
    runtime.request((out) => {
      out.save(1);
    }, nothing);
    for (let message = 1; message <= 20_000; message += 1) runtime.receive(1, 'more');
    runtime.request((out) => {
      out.note('asked');
    }, nothing);
    saves[0]?.end();
    await settled();
    expect(done).toHaveLength(10_002);
    expect(done.at(-1)).toBe('asked');
  });

  it('halts when a save fails or a step throws, and then does nothing more', async () => {
    const { runtime, done, saves } = started();
    runtime.request((out) => {
      out.setTimer(0, 0, 0);
      out.save(1);
      out.send(1, 'after');
    }, nothing);
    saves[0]?.fail(new Error('no space'));
    await after(5);
    runtime.receive(1, 'more');
    expect(done).toEqual(['saves 1', 'halts: the state could not be saved: no space']);

    const other = started();
    other.runtime.request((out) => {
      out.send(1, 'something');
      throw new RangeError('broken');
    }, nothing);
    expect(other.done).toEqual(['halts: RangeError: broken']);
  });

  it('performs the effects from before a step that throws, but none of that step or later ones', async () => {
    const { runtime, done, saves } = started();
    const steps: ((out: Outbox<Types>) => void)[] = [
      (out) => {
        out.save(1);
      },
      (out) => {
        out.send(1, 'good');
      },
      (out) => {
        out.send(1, 'bad');
        throw new RangeError('broken');
      },
      (out) => {
        out.send(1, 'late');
      },
    ];
    for (const step of steps) runtime.request(step, nothing);
    saves[0]?.end();
    await settled();
    expect(done).toEqual(['saves 1', 'sends good to 1', 'halts: RangeError: broken']);
  });
});
