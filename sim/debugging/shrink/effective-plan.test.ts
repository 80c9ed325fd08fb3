import { expect, it } from 'vitest';
import type { FaultPlan, TimedFault } from '../../primitives/plan/fault-plan.ts';
import { specOf } from '../../testing/scripted-run.ts';
import { createWorld } from '../../world/run.ts';
import { EffectivePlanWatch } from './effective-plan.ts';

const MATCHES: Record<string, readonly number[]> = { '@leader': [0], '@follower': [2, 1] };

/** Returns the effective plan of a run in which no node sends or saves anything. */
function effectivePlanOf(plan: Partial<FaultPlan>): FaultPlan {
  const spec = specOf({
    resolve: (symbol) => MATCHES[symbol] ?? [],
    system: {
      roles: ['@leader'],
      states: new Map([['always', { kind: 'condition', label: '', holds: () => ({ actor: 1 }) }]]),
    },
    spec: { plan: { faults: [], requests: [], ...plan } },
  });
  const effective = new EffectivePlanWatch(spec);
  const world = createWorld({ ...spec, watch: effective.watch });
  while (world.step());
  return effective.plan;
}

function isolation(at: number, node: string, state?: string): TimedFault {
  return { at, ...(state !== undefined && { after: { state } }), fault: { kind: 'isolate', node, for: 5 } };
}

it('omits the faults whose target, state, peer or trigger never comes', () => {
  const effective = [isolation(20, 'a'), isolation(50, '@actor', 'always'), isolation(70, 'c')];
  const idle: TimedFault[] = [
    isolation(10, '@learner'),
    isolation(30, 'b', 'ping'),
    { at: 40, fault: { kind: 'crash', node: 'b', when: { on: 'save', n: 1 } } },
    isolation(60, '@peer', 'always'),
  ];
  const faults = [...effective, ...idle].toSorted((a, b) => a.at - b.at);
  expect(effectivePlanOf({ faults }).faults).toEqual(effective);
});

it('names the target of a symbol that can match several nodes, but keeps a role of one node', () => {
  const faults = [isolation(10, '@follower'), isolation(20, '@leader')];
  expect(effectivePlanOf({ faults }).faults).toEqual([isolation(10, 'c'), isolation(20, '@leader')]);
});

it('keeps the requests that were sent, with names for such symbols', () => {
  const sent = (word: string) => ({ at: 20, node: 'a', body: { word, n: 0 } });
  const requests = [{ ...sent('lost'), node: 'absent' }, sent('@follower'), sent('@leader')];
  expect(effectivePlanOf({ requests }).requests).toEqual([sent('c'), sent('@leader')]);
});
