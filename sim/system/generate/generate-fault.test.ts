import { expect, it } from 'vitest';
import { nodesOfFault } from '../../faults/map-nodes.ts';
import type { FaultOption } from '../../runs/input/drawn-faults.ts';
import { Stream } from '../../primitives/random/stream.ts';
import { generateFault, overInTime } from './generate-fault.ts';
import type { FaultTargets } from './generate-fault.ts';

function drawn(kind: FaultOption, targets: Partial<FaultTargets>) {
  const stream = new Stream('1');
  return Array.from({ length: 60 }, () =>
    generateFault(
      kind,
      { nodes: ['a', 'b'], members: ['a'], clients: ['b'], programs: null, ...targets },
      stream,
    ),
  );
}
const distinct = (values: unknown[]) => [...new Set(values.map(String))].sort().join(' ');
const [alone, programs] = [{ nodes: ['a'] }, { delays: [], syncing: [] }];

it.each<[FaultOption, Partial<FaultTargets>, string]>([
  ['startup', {}, 'null'],
  ['upgrade', {}, 'null'],
  ['clientCrash', {}, 'b'],
  ['clientCrash', { clients: [] }, 'null'],
  ['crash', {}, 'a b'],
  ['crash', { sparesClients: true }, 'a'],
  ['pause', { sparesClients: true }, 'a b'],
  ['crash', { sparesClients: true, clients: ['a', 'b'] }, 'null'],
  ['isolate', {}, 'a'],
  ['isolate', alone, 'null'],
  ['isolate', { members: [] }, 'null'],
  ['cut', {}, 'a,b b,a'],
  ['cut', { ...alone, sparesClients: true }, 'null'],
  ['partition', {}, 'a,b b,a'],
  ['partition', alone, 'null'],
  ['flap', {}, 'a a,b b b,a'],
  ['flap', alone, 'a'],
])('aims %s with %j at %s', (kind, targets, expected) => {
  expect(distinct(drawn(kind, targets).map((fault) => fault && nodesOfFault(fault)))).toBe(expected);
});

it.each([
  ['kill', null, 'false'],
  ['kill', programs, 'SIGKILL'],
  ['crash', null, 'false'],
  ['crash', programs, 'SIGKILL SIGTERM false'],
] as const)('draws either a signal or a downtime for %s (%#)', (kind, profile, signals) => {
  const faults = drawn(kind, { programs: profile }).filter((fault) => fault?.kind === 'crash');
  expect(distinct(faults.map(({ signal = false }) => signal))).toBe(signals);
  expect(faults.filter((fault) => 'signal' in fault === 'for' in fault)).toEqual([]);
});

it.each([
  [10, 20, 10, 20],
  [10, 95, 10, 90],
  [70, undefined, 50, 50],
])('fits a latency of %i µs for %s µs into 100 µs', (latency, length, slowest, lasts) => {
  expect(overInTime({ kind: 'slow', target: 'a', latency: [0, latency], for: length }, 100)).toMatchObject({
    latency: [0, slowest],
    for: lasts,
  });
});
