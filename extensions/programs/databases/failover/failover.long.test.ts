import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, describe, expect, it } from 'vitest';
import { PrivateNetwork } from '../../../live/testing/private-network.ts';
import { MILLISECOND, SECOND, always, createWorld, defineSystem } from '../../../../sim/index.ts';
import type { DefinedSystem, Fault, Micros } from '../../../../sim/index.ts';
import { loadPrograms } from '../../runtime/load-programs.ts';
import type { LogNote } from '../../runtime/labels/log-lines.ts';
import { program } from '../../runtime/program.ts';
import { runToEnd } from '../../runtime/settle.ts';
import { installClients } from '../shared/testing/install-clients.ts';
import { CLUSTERS, PROGRAMS } from './testing/clusters.ts';
import type { ClusterKind } from './testing/clusters.ts';
import { RealCluster } from './testing/real-cluster.ts';

/*
 * Compares failovers in the simulation with those of real clusters in private network namespaces, which need root. Both measure
 * the time from the loss of the primary until a surviving member acknowledges a write.
 */

const FAULTS = {
  kill: { kind: 'crash', node: 'a', signal: 'SIGKILL', stays: 'down' },
  'power loss': { kind: 'crash', node: 'a' },
  isolation: { kind: 'isolate', node: 'a', clients: true },
} as const satisfies Record<string, Fault>;

type FaultName = keyof typeof FAULTS;

/** The delays before the fault in each trial, in milliseconds. They spread it over the period of the servers' heartbeats. */
const PHASES = [0, 700, 1400];

/** The largest accepted difference between the medians, as a fraction of the real one. */
const TOLERANCE = 0.3;

/** The virtual time by which each simulated cluster has formed. */
const SETTLED = 8 * SECOND;

beforeAll(() =>
  installClients(
    'mongodb',
    ...['writer.mjs', 'manager.mjs', 'replica-set.mjs'].map((name) =>
      join(import.meta.dirname, 'testing', name),
    ),
  ),
);

/** Returns the seconds that a real failover takes, or the reason for which this machine cannot measure it. */
async function realFailover(
  name: string,
  kind: ClusterKind,
  fault: FaultName,
  phase: number,
): Promise<number | string> {
  const network = PrivateNetwork.create([...Object.keys(kind.nodes), 'client']);
  if (typeof network === 'string') return network;
  const cluster = new RealCluster(network, kind.user);
  try {
    const primary = await kind.start(cluster);
    const hosts = kind.survivors.map((each) => network.addressOf(each));
    const writer = cluster.node('client', PROGRAMS, 'writer.mjs', name, ...hosts);
    await writer.prints(/connected/);
    await sleep(phase);
    if (fault !== 'kill') network.isolate('a');
    const from = performance.now();
    if (fault !== 'isolation') await primary.kill();
    await writer.prints(/written/);
    return (performance.now() - from) / 1000;
  } finally {
    await cluster.remove();
  }
}

/**
 * Returns the seconds that a simulated failover takes, or Infinity if there is none within a minute. The seed decides
 * from which member a MongoDB secondary replicates, so this takes the first seed with the real cluster's topology.
 */
async function simulatedFailover(
  system: DefinedSystem,
  fault: FaultName,
  phase: number,
  attempt = 1,
): Promise<number> {
  expect(attempt, 'the number of seeds with chained replication').toBeLessThan(20);
  const at = SETTLED + phase * MILLISECOND;
  const input = system.generate(`${fault} ${phase} ${attempt}`);
  const plan = { faults: [{ at, fault: FAULTS[fault] }], requests: [] };
  let writtenAt: Micros = Infinity;
  let isChained = false;
  const world = createWorld({
    ...system.build({ ...input, plan, span: { chaos: at + 60 * SECOND, recovery: 0 } }, true),
    watch: (view) => ({
      onNote(_node, note) {
        if ((note as LogNote).text === 'written') writtenAt = view.now;
        if ((note as LogNote).text === 'chained') isChained = true;
      },
    }),
  });
  await runToEnd({
    hasPrograms: true,
    step: () => writtenAt === Infinity && !isChained && world.step(),
    settle: () => world.settle(),
    get unsettled() {
      return world.unsettled;
    },
  });
  expect(world.result().violation).toBeNull();
  return isChained ? simulatedFailover(system, fault, phase, attempt + 1) : (writtenAt - at) / SECOND;
}

const medianOf = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1];

describe.each(Object.entries(CLUSTERS))('the failover of %s', (name, create) => {
  const kind = create();
  const writer = program(join(PROGRAMS, 'writer.mjs'), { args: [name, ...kind.survivors], restart: '1s' });
  const system = defineSystem({
    nodes: { ...kind.nodes, writer },
    properties: [always('the run continues', () => true)],
  });

  it.for(Object.keys(FAULTS) as FaultName[])(
    'takes as long as on real machines after this fault: %s',
    { timeout: 600_000 },
    async (fault, { skip }) => {
      await loadPrograms(system);
      const [real, simulated]: number[][] = [[], []];
      for (const phase of PHASES) {
        const seconds = await realFailover(name, kind, fault, phase);
        real.push(typeof seconds === 'string' ? skip(seconds) : seconds);
        simulated.push(await simulatedFailover(system, fault, phase));
      }
      const [shownReal, shownSimulated] = [real, simulated].map((all) =>
        all.map((each) => each.toFixed(1)).join(', '),
      );
      console.log(`${name}, ${fault}: real ${shownReal} s; simulated ${shownSimulated} s`);
      expect(Math.abs(medianOf(simulated) / medianOf(real) - 1)).toBeLessThanOrEqual(TOLERANCE);
    },
  );
});
