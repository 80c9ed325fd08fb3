import { MILLISECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import { missing } from '../../primitives/values/missing.ts';
import type { TimedFault, Version } from '../../primitives/plan/fault-plan.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import { streams } from '../../primitives/random/streams.ts';
import { changeOf } from '../../world/state/simulated-node.ts';
import type { ConfiguredSystem } from '../definition/configured-system.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { FaultOption } from '../../runs/input/drawn-faults.ts';

/** A node that a deployment changes. */
interface Deployed {
  readonly node: string;
  readonly isMigration: boolean;
  /** Whether a step of the deployment names it. */
  readonly isOrdered: boolean;
}

const STREAM = 'generate/deployment';

type Change = readonly [deployed: Deployed, to: Version];

/**
 * Adds a deployment to the input's faults: one that completes, stops halfway, or is rolled back. The input is
 * unchanged if no node has a next version. `kinds` lists the kinds of fault that the system allows.
 */
export function withDeployment(
  input: SystemInput,
  system: ConfiguredSystem,
  kinds: readonly FaultOption[],
): SystemInput {
  const stream = streams(input.seed).stream(STREAM);
  const drawn = faultsFrom(stream, orderFrom(stream, system), input.span.chaos, kinds);
  if (drawn.length === 0) return input;
  const faults = [...input.plan.faults, ...drawn].toSorted((a, b) => a.at - b.at);
  return { ...input, plan: { ...input.plan, faults } };
}

/** Draws the upgrades and downgrades of such a deployment, for nodes that may change in any order. */
export function deploymentOf(
  seed: number | string,
  nodes: readonly string[],
  chaos: Micros,
): readonly TimedFault[] {
  const stream = streams(seed).stream(STREAM);
  const order = stream.shuffle(nodes.map((node) => ({ node, isMigration: false, isOrdered: false })));
  return faultsFrom(stream, order, chaos, []);
}

function faultsFrom(
  stream: Stream,
  order: readonly Deployed[],
  chaos: Micros,
  kinds: readonly FaultOption[],
): readonly TimedFault[] {
  if (order.length === 0 || chaos === 0) return [];
  // A system that lists `upgrade` without `downgrade` gets no rollback.
  const changes = changesFrom(stream, order, kinds.includes('downgrade') || !kinds.includes('upgrade'));
  const times = timesFrom(stream, changes.length, chaos);
  return changes.flatMap(([{ node, isMigration }, version], position): TimedFault[] => {
    const at = times[position] ?? missing('time of a change');
    const crashes = isMigration ? crashesFrom(stream, node, kinds) : [];
    return [...crashes, { kind: 'restart', node, version } as const].map((fault) => ({ at, fault }));
  });
}

/**
 * Draws the order of the deployed nodes. Steps keep their order, the nodes within a step are shuffled, and
 * nodes outside any step are inserted anywhere.
 */
function orderFrom(stream: Stream, { specs, deployment }: ConfiguredSystem): readonly Deployed[] {
  const all = specs.flatMap((spec): Deployed[] => {
    const change = changeOf(spec);
    const isOrdered = deployment.some((step) => step.includes(spec.name));
    return change === null ? [] : [{ node: spec.name, isMigration: change === 'migration', isOrdered }];
  });
  const order = deployment.flatMap((step) => stream.shuffle(all.filter(({ node }) => step.includes(node))));
  for (const each of all) if (!each.isOrdered) order.splice(stream.int(0, order.length), 0, each);
  return order;
}

function changesFrom(stream: Stream, order: readonly Deployed[], rollsBack: boolean): readonly Change[] {
  const upgrades = (nodes: readonly Deployed[]): Change[] => nodes.map((each) => [each, 'next']);
  const course = stream.weighted([
    ['whole', 6],
    ['half-way', 1],
    ['back', rollsBack ? 3 : 0],
  ] as const);
  if (course === 'whole') return upgrades(order);
  if (course === 'half-way') return upgrades(order.slice(0, stream.int(1, Math.max(1, order.length - 1))));
  const done = order.slice(0, stream.int(1, order.length));
  // A rollback stops at a migration that had to follow the nodes before it.
  const last = done.findLastIndex(({ isMigration, isOrdered }) => isMigration && isOrdered);
  const back = done.slice(last + 1).filter(({ isMigration }) => !isMigration);
  return [
    ...upgrades(done),
    ...back.toReversed().map((each): Change => [each, 'old']),
    ...(stream.chance(0.5) ? upgrades([...back, ...order.slice(done.length)]) : []),
  ];
}

/**
 * Draws the times of the changes. The old version first has time to write data, and the last change has time
 * to show its effect. Some deployments are fast.
 */
function timesFrom(stream: Stream, count: number, chaos: Micros): readonly Micros[] {
  const within = (from: number, to: number): Micros =>
    Math.floor(stream.int(Math.floor(from), Math.floor(to)) / MILLISECOND) * MILLISECOND;
  const first = within(chaos / 20, chaos / 3);
  const last = first + chaos / stream.pick([2, 2, 10]);
  return [first, ...Array.from({ length: count - 1 }, () => within(first, last))].sort((a, b) => a - b);
}

/**
 * Draws an optional crash that is triggered once a migration has sent a statement. A migration is too short
 * for other faults to hit it.
 */
function crashesFrom(stream: Stream, node: string, kinds: readonly FaultOption[]): TimedFault['fault'][] {
  if (!(kinds.includes('crash') || kinds.includes('kill')) || stream.chance(0.5)) return [];
  const when = { on: 'send', n: stream.int(1, stream.pick([3, 12])), message: 'data' } as const;
  return kinds.includes('crash') && stream.chance(0.5)
    ? [{ kind: 'crash', node, when, for: stream.int(100, 3000) * MILLISECOND }]
    : [{ kind: 'crash', node, signal: 'SIGKILL', when }];
}
