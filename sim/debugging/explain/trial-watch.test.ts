import { expect, it } from 'vitest';
import { ANY_CLIENT } from '../../checks/service/client-waits.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { ScriptPayload } from '../../testing/scripted-process.ts';
import { specOf } from '../../testing/scripted-run.ts';
import { run } from '../../world/run.ts';
import { TrialWatch } from './trial-watch.ts';

it.each([true, false])(
  'records the state before each fault and operator request only in a whole run (%s)',
  (isWhole) => {
    const spec = specOf({
      system: { roles: ['@first'] },
      resolve: (_symbol, view) => [view.isUp(0) ? 0 : 1],
      faults: [[10, { kind: 'crash', node: 'a' }]],
      requests: [20, 30].map((at) => ({ at, node: 'c', body: payloadOf('', at) })),
    });
    const watch = new TrialWatch(
      spec,
      { ...ANY_CLIENT, asks: ({ n }: ScriptPayload) => (n === 20 ? 'read' : null) },
      spec.system,
      isWhole,
    );
    run({ ...spec, watch: watch.watches });
    const { waits, strikes } = watch.outcome(99);
    expect(waits).toMatchObject([{ what: 'read', from: 20 }]);
    expect([...strikes]).toEqual(
      isWhole
        ? [
            [10, { after: 3, roles: new Map([['a', '@first']]) }],
            [30, { after: 5, roles: new Map([['b', '@first']]) }],
          ]
        : [],
    );
  },
);

it.each([
  [[], 0],
  [[{ at: 9, node: 'a', body: payloadOf('') }], 9],
])("takes a client's messages as requests only without planned ones (%#)", (requests, from) => {
  const spec = specOf({
    clients: ['x'],
    requests,
    script: { start: (_self, out) => out.send(0, payloadOf('')) },
  });
  const watch = new TrialWatch(spec, ANY_CLIENT, spec.system, false);
  run({ ...spec, watch: watch.watches });
  expect(watch.outcome(99).waits).toMatchObject([{ from }]);
});
