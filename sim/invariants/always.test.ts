import { expect, it } from 'vitest';
import { always, defineSystem, run } from '../index.ts';
import type { Process, ProcessTypes } from '../index.ts';

interface Echo extends ProcessTypes {
  readonly State: { readonly heard: readonly string[] };
  readonly Request: string;
}

/** A process that stores the requests that it receives. */
const echo: Process<Echo> = {
  timers: [],
  start: () => ({ heard: [] }),
  step: (state, input) => (input.kind === 'request' ? { heard: [...state.heard, input.body] } : state),
};

it('a violation carries the cause that its invariant returns', () => {
  const system = defineSystem({
    nodes: { a: echo },
    requests: { a: ['x'] },
    properties: [
      always<Echo['State']>('nothing is heard', (world) => {
        const heard = world.state('a')?.heard ?? [];
        return (
          heard.length === 0 || { seen: 'something is heard', cause: `a was asked ${heard.length} times` }
        );
      }),
    ],
  });
  expect(run(system.build(system.generate(1))).violation).toMatchObject({
    message: 'something is heard',
    cause: 'a was asked 1 times',
  });
});
