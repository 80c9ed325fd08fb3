import { expect, it } from 'vitest';
import { SECOND, always, defineSystem, run } from '../../index.ts';
import type { Process, ProcessTypes, RequestWithResponse } from '../../index.ts';
import { manualWorld } from '../../testing/manual-world.ts';
import { ResponseLog } from './responses.ts';

interface Doubler extends ProcessTypes {
  readonly State: { readonly isOn: true };
  readonly Request: number;
  readonly Response: number;
}

/** A process that responds to requests without recording them in its state. */
const doubler: Process<Doubler> = {
  timers: [],
  start: () => ({ isOn: true }),
  step(state, input, _now, out) {
    if (input.kind === 'request') out.respond(input.id, 2 * input.body);
    return state;
  },
};

it('an invariant sees the responses to the plan, even after the nodes have crashed', () => {
  const seen: (readonly RequestWithResponse<number>[])[] = [];
  const system = defineSystem({
    nodes: { a: doubler, b: doubler },
    requests: { a: [1] },
    properties: [
      always<unknown, number>('no response is above 10', ({ responses }) => {
        seen.push([...responses]);
        return responses.every(({ response }) => response <= 10) || { seen: 'a greater one' };
      }),
    ],
  });
  const result = run(
    system.build({
      ...system.generate(1),
      plan: {
        faults: [{ at: 2 * SECOND, fault: { kind: 'crash', node: 'a' } }],
        requests: [
          { at: SECOND, node: 'a', body: 4 },
          { at: 3 * SECOND, node: 'a', body: 5 },
          { at: 4 * SECOND, node: 'b', body: 5 },
          { at: 5 * SECOND, node: 'b', body: 6 },
        ],
      },
    }),
  );
  expect(seen.toSorted((a, b) => a.length - b.length).at(-1)).toEqual([
    { node: 'a', request: 4, response: 8, askedAt: SECOND, answeredAt: SECOND },
    { node: 'b', request: 5, response: 10, askedAt: 4 * SECOND, answeredAt: 4 * SECOND },
    { node: 'b', request: 6, response: 12, askedAt: 5 * SECOND, answeredAt: 5 * SECOND },
  ]);
  const { violation } = result;
  expect(violation).toMatchObject({ property: 'no-response-is-above-10', atMicros: 5 * SECOND });
  // The last response alone is enough to show the violation.
  expect(violation?.evidence).toEqual([violation?.event]);
});

it('a violation is reported even if the invariant throws when there are no responses', () => {
  const system = defineSystem({
    nodes: { a: doubler },
    requests: { a: [1] },
    properties: [
      always<unknown, number>('the greatest response is 10', ({ now, responses }) => {
        if (now < 2 * SECOND) return null;
        return responses.map(({ response }) => response).reduce((a, b) => Math.max(a, b)) <= 10;
      }),
    ],
  });
  const requests = [1, 3].map((second) => ({ at: second * SECOND, node: 'a', body: 6 }));
  const { violation } = run(system.build({ ...system.generate(1), plan: { faults: [], requests } }));
  expect(violation?.property).toBe('the-greatest-response-is-10');
  expect(violation?.evidence).toHaveLength(1);
});

it('pairs only the requests of the plan with their first response', () => {
  const { view } = manualWorld({ now: 1 });
  const log = new ResponseLog(view);
  const hooks = log.hooks(() => undefined);
  for (const [id, origin] of [-1, -1, 0].entries()) hooks.onRequest?.(1, id, `body ${id}`, origin, 0);
  view.now = 5;
  for (const origin of [0, -1, -1]) hooks.onRespond?.(0, 0, origin, origin);
  expect(log.all).toEqual([{ node: 'b', request: 'body 0', response: -1, askedAt: 1, answeredAt: 5 }]);
  expect(log.unanswered).toEqual(['body 1']);
});
