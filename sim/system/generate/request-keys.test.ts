import { expect, it } from 'vitest';
import { always, defineSystem, run } from '../../index.ts';
import type { Process, ProcessTypes } from '../../index.ts';

const properties = [always('all is well', () => true)];

it('produces the same run if the keys of a request are reordered, as they are in a trace', () => {
  interface Teller extends ProcessTypes {
    readonly State: object;
    readonly Message: string;
    readonly Request: object;
  }
  const teller: Process<Teller> = {
    timers: [],
    start: () => ({}),
    step(state, input, _now, out) {
      if (input.kind === 'request') out.send(1, JSON.stringify(input.body));
      return state;
    },
  };
  const hashWith = (body: object): string => {
    const requests = { a: [body] };
    const system = defineSystem({ nodes: { a: teller, b: teller }, properties, requests });
    const result = run(system.build(system.generate(1)));
    expect(result.counts.delivered).toBeGreaterThan(0);
    return result.hash;
  };
  expect(hashWith({ b: 1, a: { d: 2, c: 3 } })).toBe(hashWith({ a: { c: 3, d: 2 }, b: 1 }));
});
