import { describe, expect, it } from 'vitest';
import type { ScriptTypes } from '../testing/scripted-process.ts';
import { payloadOf } from '../testing/scripted-process.ts';
import { runScripted } from '../testing/scripted-run.ts';
import type { ScriptedRun } from '../testing/scripted-run.ts';
import { counterOf } from '../checks/property/property.ts';
import type { Monitor, PropertyFamily, Reporter } from '../checks/property/property.ts';
import type { WorldView } from '../checks/property/world-view.ts';

type MonitorOf = (view: WorldView<ScriptTypes>, report: Reporter) => Monitor<ScriptTypes>;

function family(ids: readonly string[], monitor: MonitorOf): PropertyFamily<ScriptTypes> {
  return {
    name: ids.join('-and-'),
    properties: ids.map((id) => ({ id, sentence: `It is ${id}.`, requirements: ['C4'], kind: 'always' })),
    monitor,
  };
}

const wrong = { node: 0, others: [1], message: 'It is wrong.', expected: 'right', seen: 'wrong' };

/** Node `a` sends a message to `b` at time 0, so there are events at 0 and at 1 ms. */
const oneWord: ScriptedRun = {
  script: {
    start(self, out) {
      if (self === 0) out.send(1, payloadOf('word'));
    },
  },
  chaos: 5_000,
};

describe('the properties of a run', () => {
  it('compute their expensive details only for the violation that counts', () => {
    let asked = 0;
    const more = (): { pattern: string } => {
      asked += 1;
      return { pattern: 'wrong' };
    };
    const { result } = runScripted({
      ...oneWord,
      families: [
        family(['tested'], (_view, report) => ({
          onDeliver() {
            for (let times = 0; times < 3; times += 1) report.violate('tested', { ...wrong, more });
          },
        })),
      ],
    });
    expect(result.violation?.pattern).toBe('wrong');
    expect(asked).toBe(1);
  });

  it('are reported as held, violated or not exercised, with their exercise counts', () => {
    const { result } = runScripted({
      ...oneWord,
      families: [
        family(['tested', 'idle'], (_view, report) => ({
          onDeliver: () => {
            report.exercise('tested');
            report.exercise('tested', 4);
          },
        })),
      ],
    });
    expect(result.properties.map(({ id, status, exercised }) => [id, status, exercised])).toEqual([
      ['no-crash', 'held', 3],
      ['no-storm', 'held', 3],
      ['tested', 'held', 5],
      ['idle', 'not-exercised', 0],
    ]);
    expect(result.verdict).toBe('passed');
  });

  it('can be exercised through counters, whether they are selected or not', () => {
    const counting: MonitorOf = (_view, report) => {
      const plain = { ...report };
      delete plain.counter;
      const counters = [counterOf(report, 'tested'), counterOf(plain, 'tested'), counterOf(report, 'other')];
      return {
        onDeliver() {
          for (const counter of counters) counter.add();
          report.exercise('tested');
        },
      };
    };
    const families = [family(['tested', 'other'], counting)];
    const { result } = runScripted({ ...oneWord, families, properties: ['tested'] });
    expect(result.properties.slice(2)).toMatchObject([{ id: 'tested', exercised: 3 }]);
    expect(() => runScripted({ families: [family(['tested'], counting)] })).toThrow('no family has: other');
  });

  it('end the run at the first violation, after the current event', () => {
    let ended = false;
    const { result } = runScripted({
      ...oneWord,
      families: [
        family(['first', 'second'], (_view, report) => ({
          onDeliver: () => {
            report.violate('second', wrong);
            report.violate('first', wrong);
          },
          onEnd: () => {
            ended = true;
          },
        })),
      ],
    });
    expect(result).toMatchObject({
      verdict: 'violated',
      virtualMicros: 1_000,
      events: 4,
      violation: {
        property: 'second',
        atMicros: 1_000,
        node: 'a',
        others: ['b'],
        message: 'It is wrong.',
        expected: 'right',
        seen: 'wrong',
        event: 4,
      },
    });
    expect(result.properties.slice(-2).map(({ status }) => status)).toEqual(['not-exercised', 'violated']);
    expect(ended).toBe(false);
  });

  it('can be violated at the very end', () => {
    const { result } = runScripted({
      ...oneWord,
      families: [
        family(['late'], (_view, report) => ({
          onEnd: () => {
            report.violate('late', { ...wrong, node: null });
          },
        })),
      ],
    });
    expect(result.violation).toMatchObject({ property: 'late', node: null, atMicros: 5_000 });
  });

  it('are checked only if they are selected, and reports of the others are ignored', () => {
    const families = [
      family(['wanted', 'unwanted'], (_view, report) => ({
        onDeliver: () => {
          report.exercise('unwanted');
          report.exercise('wanted');
          report.violate('unwanted', wrong);
        },
      })),
      family(['elsewhere'], () => {
        throw new Error('a family without a selected property has no monitor');
      }),
    ];
    const { result } = runScripted({ ...oneWord, families, properties: ['wanted'] });
    expect(result.properties.map(({ id, status }) => [id, status])).toEqual([
      ['no-crash', 'held'],
      ['no-storm', 'held'],
      ['wanted', 'held'],
    ]);
  });

  it('must have unique ids, and must exist if they are selected or reported', () => {
    const quiet: MonitorOf = () => ({});
    const twice = [family(['one'], quiet), family(['one'], quiet)];
    expect(() => runScripted({ families: twice })).toThrow('two properties have the same id: one');
    expect(() => runScripted({ families: [family(['one'], quiet)], properties: ['two'] })).toThrow(
      'no property two',
    );
    const stray: MonitorOf = (_view, report) => ({
      onStart: () => {
        report.exercise('stray');
      },
    });
    expect(() => runScripted({ families: [family(['one'], stray)] })).toThrow('that no family has: stray');
  });

  it('measure: each name gets a summary of its observations', () => {
    const { result } = runScripted({
      ...oneWord,
      families: [
        family(['measured'], (_view, report) => ({
          onStart: (node) => {
            report.measure('node', node);
          },
        })),
      ],
    });
    expect(result.measures).toEqual({ node: { n: 3, min: 0, p50: 1, p99: 2, max: 2, mean: 1 } });
  });

  it('share: each name gets its ratio of successes, or no entry without observations', () => {
    const { result } = runScripted({
      ...oneWord,
      families: [
        family(['shared'], (_view, report) => ({
          onStart: (node) => {
            report.share('accuracy', node, 2);
            report.share('nothing', 0, 0);
            report.measure('node', node);
          },
        })),
      ],
    });
    expect(Object.keys(result.measures)).toEqual(['accuracy', 'node']);
    expect(result.measures['accuracy']).toEqual({ n: 6, right: 3, share: 0.5 });
  });
});

describe('a wake-up', () => {
  function woken(ask: (view: WorldView<ScriptTypes>, report: Reporter) => void): number[] {
    const times: number[] = [];
    runScripted({
      ...oneWord,
      families: [
        family(['wakeful'], (view, report) => ({
          onDeliver: () => {
            ask(view, report);
          },
          onWake: () => void times.push(view.now),
        })),
      ],
    });
    return times;
  }

  it('occurs at each requested time, in order, up to the end of the run', () => {
    expect(
      woken((_view, report) => {
        for (const at of [3_000, 2_000, 5_000, 6_000, 2_500]) report.wakeAt(at);
      }),
    ).toEqual([2_000, 2_500, 3_000, 5_000]);
  });

  it('occurs immediately if the requested time has passed', () => {
    expect(
      woken((_view, report) => {
        report.wakeAt(10);
      }),
    ).toEqual([1_000]);
  });

  it('follows all events of its time, and goes only to the requesting monitor', () => {
    const order: string[] = [];
    runScripted({
      script: {
        start(self, out) {
          if (self === 0) out.send(1, payloadOf('word', 1));
          if (self === 0) out.send(1, payloadOf('word', 2));
        },
      },
      families: [
        family(['asks'], (_view, report) => ({
          onStart: () => {
            report.wakeAt(1_000);
          },
          onDeliver: (_from, _to, { n }) => void order.push(`word ${n}`),
          onWake: () => void order.push('woken'),
        })),
        family(['does-not'], () => ({ onWake: () => void order.push('woken for nothing') })),
      ],
    });
    expect(order).toEqual(['word 1', 'word 2', 'woken', 'woken', 'woken']);
  });

  it('can find a violation', () => {
    const { result } = runScripted({
      ...oneWord,
      families: [
        family(['overdue'], (_view, report) => ({
          onStart: () => {
            report.wakeAt(3_500);
          },
          onWake: () => {
            report.violate('overdue', wrong);
          },
        })),
      ],
    });
    expect(result).toMatchObject({ virtualMicros: 3_500, violation: { atMicros: 3_500 } });
  });
});

describe('the event that has started a clock', () => {
  /** The nodes start at time 0, from event 1 on. */
  const sinceEventOf = (monitor: MonitorOf): number | undefined =>
    runScripted({ ...oneWord, families: [family(['late'], monitor)] }).result.violation?.sinceEvent;
  const miss = (report: Reporter, since = 0): void => report.violate('late', { ...wrong, since });

  it.each([0, 1])('is the one that has requested the check, also through other wake-ups: node %i', (late) => {
    const event = sinceEventOf((_view, report) => ({
      onStart: (node) =>
        report.wakeAt(2_000, () => report.wakeAt(3_000, () => node === late && miss(report))),
    }));
    expect(event).toBe(late + 1);
  });

  it('is unknown if one function waits for several events of that time', () => {
    const event = sinceEventOf((_view, report) => ({
      onStart: () => report.wakeAt(2_000),
      onWake: () => miss(report),
    }));
    expect(event).toBeUndefined();
  });

  it('is unknown if the check was requested at another time', () => {
    const event = sinceEventOf((_view, report) => ({
      onDeliver: () => report.wakeAt(2_000, () => miss(report)),
    }));
    expect(event).toBeUndefined();
  });
});

it('gives a measure the current event as its end, and none in a later wake-up or at the end of the run', () => {
  const ends: (number | undefined)[] = [];
  let delivery = 0;
  const monitor: MonitorOf = (view, report) => {
    report.onMeasure?.('wait', ({ event }) => void ends.push(event));
    return {
      onDeliver() {
        delivery = view.events;
        report.measure('wait', 1);
        report.wakeAt(2_000, () => report.measure('wait', 2));
      },
      onEnd: () => report.measure('wait', 3),
    };
  };
  runScripted({ ...oneWord, families: [family(['timed'], monitor)] });
  expect(ends).toEqual([delivery, undefined, undefined]);
});

describe('no-crash', () => {
  it('is violated by a process that throws, with its message, and the simulator survives', () => {
    const { result } = runScripted({
      script: {
        input() {
          throw new Error('the log has a hole');
        },
      },
      requests: [{ at: 100, node: 'b', body: payloadOf('ask') }],
    });
    expect(result.violation).toMatchObject({
      property: 'no-crash',
      node: 'b',
      atMicros: 100,
      message: 'the log has a hole',
    });
  });

  it('leaves the notes and messages of the step that throws in the trace', () => {
    const { events } = runScripted({
      script: {
        start(_self, out) {
          out.note(payloadOf('checksum'));
          out.send(1, payloadOf('word'));
          throw new Error('the log has a hole');
        },
      },
    });
    expect(events).toMatchObject([{ e: 'start', effects: [{ note: { word: 'checksum' } }, { send: 'b' }] }]);
  });

  it('is violated by a process that throws at its start, or that requests an invalid effect', () => {
    const saying = (to: number): ScriptedRun => ({
      script: { start: (_self, out) => void out.send(to, payloadOf('word')) },
    });
    expect(runScripted(saying(7)).result.violation?.message).toMatch(
      /^send: there is no node 7; available: 0 \(a\), 1 \(b\)/,
    );
    const timing: ScriptedRun = {
      script: { timers: ['t'], start: (_self, out) => void out.setTimer(0, 5, 2) },
    };
    expect(runScripted(timing).result.violation?.message).toContain('[5, 2] is not a range');
    const wrongTimer: ScriptedRun = { script: { start: (_self, out) => void out.setTimer(0, 1, 2) } };
    expect(runScripted(wrongTimer).result.violation?.message).toBe(
      'setTimer: there is no timer 0; the process has none',
    );
  });
});
