import { expect, it } from 'vitest';
import { SECOND, nodesOfFault } from '../../../sim/index.ts';
import type { Violation } from '../../../sim/index.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { faultsOf } from './candidate.ts';
import { nodeSituations } from './node-situations.ts';
import { fileOf } from './shrink-run.ts';
import { drawnBy } from './testing/drawn-by.ts';

const FAULTS = [
  '{ at: 10s, diskWipe: { node: ctrl4, for: 1s } }',
  '{ at: 20s, after: elected, isolate: "@actor", for: 2s }',
  '{ at: 60s, crash: ctrl5, for: 1s, onSave: 3 }',
  '{ at: 90s, pause: { node: "@follower", for: 1s } }',
];

/** The violation is of a deadline that has run for 30 s. */
const failure = { atMicros: 130 * SECOND, since: 100 * SECOND } as Violation;

function situations(actions: readonly string[], keys = ''): Scenario[] {
  const text = `name: a\nsummary: a\ncluster: { nodes: 5 }\nduration: 130s\nrecovery: 0s\n${keys}
faults: [${actions.join(', ')}]`;
  const parsed = parseScenario('a.yaml', text, VOCABULARY);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return drawnBy(nodeSituations, { candidate: { scenario: parsed.scenario, seed: 1 }, failure }, 200);
}

function requestsIn(runs: readonly Scenario[]): Set<string> {
  const actions = runs.flatMap(({ faults = [] }) => faults);
  return new Set(actions.flatMap((action) => ('operator' in action ? action.operator.kind : [])));
}

it('aims the faults at one node or at the leader, without their triggers, and wipes no disk', () => {
  const faults = situations(FAULTS).flatMap(faultsOf);

  expect({
    kinds: new Set(faults.map(({ fault }) => fault.kind)),
    nodes: new Set(faults.flatMap(({ fault }) => nodesOfFault(fault))),
    waiting: faults.filter(({ after, fault }) => after !== undefined || 'when' in fault),
  }).toEqual({
    kinds: new Set(['isolate', 'crash', 'pause']),
    nodes: new Set(['ctrl1', '@leader']),
    waiting: [],
  });
});

it('gives the node only a role that the failing run has given to some node', () => {
  expect({
    none: requestsIn(situations(FAULTS)),
    learner: requestsIn(situations([...FAULTS, '{ at: 95s, join: { node: ctrl2, as: learner } }'])),
    removed: requestsIn(situations([...FAULTS, '{ at: 95s, remove: ctrl2 }'])),
  }).toEqual({ none: new Set(), learner: new Set(['demote']), removed: new Set(['remove']) });
});

it('can restart a learner during an isolation that outlasts the missed deadline', () => {
  const fitting = situations([...FAULTS, '{ at: 95s, demote: ctrl2 }']).filter((run) => {
    const endOf = (kind: string): number => {
      const timed = faultsOf(run).find(
        ({ fault }) => fault.kind === kind && nodesOfFault(fault)[0] === 'ctrl1',
      );
      return timed !== undefined && 'for' in timed.fault ? timed.at + (timed.fault.for ?? NaN) : NaN;
    };
    const deadline = endOf('crash') + 30 * SECOND;
    return requestsIn([run]).has('demote') && deadline < Math.min(endOf('isolate'), run.duration?.[1] ?? 0);
  });

  expect(fitting).not.toEqual([]);
});

it('draws runs that can be written as files', () => {
  const runs = situations([...FAULTS, '{ at: 95s, demote: ctrl2 }']).slice(0, 20);

  expect(runs.filter((scenario) => fileOf({ scenario, seed: 1 }, VOCABULARY) === null)).toEqual([]);
});

it('draws nothing for a run that has only two faults, or that misses an objective', () => {
  expect(situations(FAULTS.slice(2))).toEqual([]);
  expect(situations(FAULTS, 'objectives: { outage: 5s }')).toEqual([]);
});
