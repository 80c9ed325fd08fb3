import { expect, it } from 'vitest';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor, PropertyFamily } from '../../checks/property/property.ts';
import type { Violation } from '../../checks/property/violation.ts';
import { manualWorld } from '../../testing/manual-world.ts';
import { StateLog, VeiledTrial } from './veiled-trial.ts';

const DETAIL = { node: null, message: 'm', expected: 'e', seen: 's', partsOf: () => [['half']] };

/** Nodes 0 and 1 take turns in events 1 to 5. The violation to reproduce is in event 5. */
function trialOf(monitor: PropertyFamily<ProcessTypes>['monitor'], ...mask: [node: number, from: number][]) {
  const states: unknown[] = [];
  const { view, report } = manualWorld({ state: (node) => states[node] });
  const log = new StateLog();
  const trial = new VeiledTrial(
    { name: '', properties: [], monitor },
    { ...DETAIL, property: 'p', event: 5, atMicros: 0, others: [] } satisfies Violation,
    new Map(mask),
    log,
  );
  const [logger, masked] = [log.watch(view, report), trial.watch(view, report)];
  for (const monitors of [[logger], [logger, masked]])
    for (view.events = 1; view.events <= 5; view.events += 1) {
      const node = (view.events + 1) % 2;
      if (view.events === 1) states.length = 0;
      states[node] = { event: view.events, half: view.events >= 3 };
      logger.onStop?.(node, null);
      for (const each of monitors) {
        each.onStep?.(node, undefined, states[node], null);
        each.onWake?.();
      }
    }
  return { trial, masked, log };
}

it("hides a node's steps and states from the given event on, except for the last event", () => {
  const [steps, states]: [number[], unknown[]] = [[], []];
  trialOf(
    (view) => ({ onStep: () => steps.push(view.events), onWake: () => states.push(view.state(0)) }),
    [0, 3],
  );
  expect(steps).toEqual([1, 2, 4, 5]);
  expect(states).toMatchObject([1, 1, 1, 1, 5].map((event) => ({ event })));
});

it.each([
  ['p', 5, 's', true],
  ['q', 5, 's', false],
  ['p', 4, 's', false],
  ['p', 5, 'other', false],
])('compares a violation of %s in event %i with the text "%s"', (property, event, seen, isSame) => {
  const monitor: Parameters<typeof trialOf>[0] = (view, report) => ({
    onStep: () => view.events === event && report.violate(property, { ...DETAIL, seen }),
  });
  expect(trialOf(monitor).trial).toMatchObject({ isSame, makers: isSame ? [3] : [] });
  expect(trialOf(monitor, [1, 0]).trial).toMatchObject({ isSame, makers: [] });
});

it('disables a monitor that throws, and passes its other members on', () => {
  let calls = 0;
  const monitor: Monitor<ProcessTypes> = {
    sendsOf: ['ping'],
    parts: [{}],
    overtime: () => 7,
    onStep() {
      calls += 1;
      throw new Error('an event is missing');
    },
  };
  const { masked, log } = trialOf(() => monitor);
  expect(calls).toBe(1);
  expect(masked.overtime?.(0)).toBe(7);
  expect(Object.keys(masked).sort()).toEqual(Object.keys(monitor).sort());
  expect(log.lastChange(1, ['event'])).toBe(4);
  expect(log.lastChange(1, ['other'])).toBe(0);
  expect(log.before(1, 9)).toEqual({ event: 4, half: true });
});
