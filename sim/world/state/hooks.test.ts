import { describe, expect, it } from 'vitest';
import type { Monitor } from '../../checks/property/property.ts';
import type { StateParts } from '../spec/system.ts';
import { Hooks } from './hooks.ts';

interface Pair {
  readonly left: number;
  readonly right: number;
}

interface Types {
  readonly State: Pair;
  readonly Durable: never;
  readonly Message: string;
  readonly Request: never;
  readonly Response: never;
  readonly Note: never;
}

const KINDS = ['append', 'vote', 'snapshot'];

function heardBy(sendsOf: readonly string[] | undefined): string[] {
  const heard: string[] = [];
  const hooks = new Hooks<Types>(KINDS);
  const onSend = (from: number, to: number, payload: string): void =>
    void heard.push(`${from}→${to} ${payload}`);
  const monitor: Monitor<Types> = sendsOf === undefined ? { onSend } : { sendsOf, onSend };
  hooks.attach(monitor);
  KINDS.forEach((payload, kind) => {
    hooks.send(0, kind, payload, kind);
  });
  return heard;
}

describe("a monitor's onSend", () => {
  it('is called only for the kinds that the monitor names', () => {
    expect(heardBy(['vote'])).toEqual(['0→1 vote']);
    expect(heardBy(['snapshot', 'append'])).toEqual(['0→0 append', '0→2 snapshot']);
    expect(heardBy([])).toEqual([]);
  });

  it('is called for every kind if the monitor names none', () => {
    expect(heardBy(undefined)).toEqual(['0→0 append', '0→1 vote', '0→2 snapshot']);
  });

  it('is rejected if the monitor names an unknown kind', () => {
    expect(() => heardBy(['votes'])).toThrow('unknown kind: votes');
  });

  it('is called in the order in which the monitors were attached', () => {
    const heard: number[] = [];
    const hooks = new Hooks<Types>(KINDS);
    for (const number of [1, 2, 3]) hooks.attach({ onSend: () => void heard.push(number) });
    hooks.send(0, 1, 'vote', 1);
    expect(heard).toEqual([1, 2, 3]);
  });

  it('is called once for a shared part, before the monitors that contain it', () => {
    const heard: string[] = [];
    const listen = (name: string): Monitor<Types> => ({ onSend: () => void heard.push(name) });
    const hooks = new Hooks<Types>(KINDS);
    const part = { ...listen('part'), parts: [listen('its own')] };
    for (const name of ['whole', 'next']) hooks.attach({ ...listen(name), parts: [part] });
    hooks.send(0, 1, 'vote', 1);
    expect(heard).toEqual(['its own', 'part', 'whole', 'next']);
  });
});

describe("a monitor's onStep", () => {
  const parts: StateParts<Types> = {
    names: ['left', 'right'],
    changed: (before, after) => (before.left === after.left ? 0 : 1) + (before.right === after.right ? 0 : 2),
  };
  const told = (steps: readonly (readonly [Pair | undefined, Pair])[]): string[] => {
    const heard: string[] = [];
    const hooks = new Hooks<Types>(KINDS, parts);
    const listen = (name: string): Pick<Monitor<Types>, 'onStep'> => ({
      onStep: (_node, before, { left, right }) =>
        void heard.push(`${name} ${before === undefined ? 'starts at' : ''} ${left} ${right}`),
    });
    hooks.attach({ ...listen('left'), stepsOf: ['left'] });
    hooks.attach(listen('any'));
    hooks.attach({ ...listen('right'), stepsOf: ['right'] });
    hooks.attach({ ...listen('left too'), stepsOf: ['left'] });
    for (const [before, after] of steps) hooks.step(0, before, after, null);
    return heard;
  };

  it('is called for steps that change the named state part, in the order of attachment', () => {
    const [a, b, c] = [
      { left: 1, right: 1 },
      { left: 2, right: 1 },
      { left: 2, right: 2 },
    ] as const;
    expect(told([[a, b]])).toEqual(['left  2 1', 'any  2 1', 'left too  2 1']);
    expect(told([[b, c]])).toEqual(['any  2 2', 'right  2 2']);
    expect(told([[c, { ...c }]])).toEqual(['any  2 2']);
  });

  it('may name several state parts, but no unknown one', () => {
    const heard: string[] = [];
    const hooks = new Hooks<Types>(KINDS, parts);
    hooks.attach({
      stepsOf: ['left', 'right'],
      onStep: (_node, _before, { left }) => void heard.push(`${left}`),
    });
    hooks.step(0, { left: 1, right: 1 }, { left: 1, right: 2 }, null);
    hooks.step(0, { left: 1, right: 2 }, { left: 2, right: 3 }, null);
    expect(heard).toEqual(['1', '2']);
    expect(() => {
      hooks.attach({ stepsOf: ['middle'], onStep: () => undefined });
    }).toThrow('unknown part: middle');
  });

  it('supports at most 30 state parts', () => {
    const names = Array.from({ length: 31 }, (_, at) => `part ${at}`);
    expect(() => new Hooks<Types>(KINDS, { names, changed: () => 0 })).toThrow(
      'more parts than there are bits: 31',
    );
    expect(() => new Hooks<Types>(KINDS, { names: names.slice(1), changed: () => 0 })).not.toThrow();
  });

  it("is called for a node's start, whichever part it names", () => {
    const heard = told([[undefined, { left: 1, right: 2 }]]);
    expect(heard).toEqual(['left', 'any', 'right', 'left too'].map((name) => `${name} starts at 1 2`));
  });
});

describe("a monitor's onDeliver", () => {
  const heardBy = (deliversOf?: readonly string[]): string[] => {
    const heard: string[] = [];
    const hooks = new Hooks<Types>(KINDS);
    const onDeliver = (from: number, to: number, payload: string, sentAt: number): void =>
      void heard.push(`${from}→${to} ${payload} of ${sentAt}`);
    hooks.attach(deliversOf === undefined ? { onDeliver } : { deliversOf, onDeliver });
    KINDS.forEach((payload, kind) => {
      hooks.deliver(1, 2, payload, 3, kind);
    });
    return heard;
  };

  it('is called for the named kinds, or for every kind if none are named', () => {
    expect(heardBy(['vote'])).toEqual(['1→2 vote of 3']);
    expect(heardBy()).toEqual(KINDS.map((kind) => `1→2 ${kind} of 3`));
    expect(() => heardBy(['votes'])).toThrow('unknown kind: votes');
  });
});

it.each([
  'step',
  'durable',
  'send',
  'lost',
  'saving',
  'deliver',
  'request',
  'respond',
  'note',
  'timerSet',
  'timerClear',
  'timer',
  'armed',
  'faultSkipped',
  'start',
  'stop',
  'fault',
  'conditions',
  'end',
] as const)('notifies each monitor of %s once, in the order of attachment', (event) => {
  const hooks = new Hooks(['ping']);
  const called: number[] = [];
  for (const n of [1, 2])
    hooks.attach({ [`on${event.charAt(0).toUpperCase()}${event.slice(1)}`]: () => called.push(n) });
  Reflect.apply(hooks[event], hooks, [0, 0, 0, 0, 0]);
  expect(called).toEqual([1, 2]);
});
