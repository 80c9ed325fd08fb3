import { MILLISECOND, MINUTE, SECOND } from 'lockstep';
import type { Fault, InputParts, Micros, RandomSource } from 'lockstep';
import type { Visitor } from './client/visitors.ts';
import { brokenConnections, crowdedPort, lateMessages } from './connection-themes.ts';
import { CLIENT } from './deployment.ts';
import type { Role } from './deployment.ts';
import { damagedSnapshot, lostFiles } from './file-themes.ts';
import { lostMinority } from './lost-minority.ts';
import type { DataLoss } from './machine/supervisor.ts';
import { FAILOVER_SECONDS, FORMED, LONG_FAULT_END, Plan } from './plan.ts';
import type { Traits } from './plan.ts';
import {
  abruptUpgrade,
  isolatedLeader,
  lostUpgrade,
  rollingUpgrade,
  undeclaredUpgrade,
} from './service-upgrade.ts';

/** A long partition is rare, because it costs as much as several other runs. */
const LONG_PARTITION = { chance: 0.05, duration: 30 * MINUTE };

/** The commands for which a machine returns or keeps something that is not JSON. */
const NOT_JSON = ['returns-date', 'returns-bigint', 'keeps-map', 'keeps-nan'] as const;

/** The time within which a majority must serve again after an overload. */
const OVERLOAD_SECONDS = 15;

function slowDisk(node: string, milliseconds: number, duration: Micros): Fault {
  const latency = milliseconds * MILLISECOND;
  return { kind: 'diskSlow', node, latency: [latency, latency], for: duration };
}

/** Stops the machines at once, in the middle of some writes, and starts them within seconds. */
function restartTogether(plan: Plan, at: Micros, nodes = plan.hosts): void {
  const { random } = plan;
  const how = random.pick([{}, {}, { signal: 'SIGKILL' }, { signal: 'SIGTERM' }] as const);
  for (const before of [3, 10, 30, 100, 300])
    plan.call(Math.max(0, at - random.int(0, before * MILLISECOND)), CLIENT, 'write', plan.host());
  for (const node of nodes)
    plan.inject(at, { kind: 'crash', node, ...how, for: random.int(1, 3000) * MILLISECOND });
}

/** Combines faults freely, from a time on. Nothing is demanded of the service until they end. */
function mixFaults(plan: Plan, from: Micros, defaults = plan.defaults): void {
  const { random } = plan;
  if (random.chance(0.7)) plan.faults.push(...defaults.filter(({ at }) => at >= from));
  for (let left = random.int(0, 2); left > 0; left -= 1) restartTogether(plan, plan.time(from));
  for (let left = random.int(0, 2); left > 0; left -= 1)
    plan.call(plan.time(), CLIENT, 'transferTo', plan.host());
  if (random.chance(0.3))
    plan.inject(plan.time(from), slowDisk(plan.host(), random.pick([100, 600, 2500]), 20 * SECOND));
  if (random.chance(0.2)) plan.call(plan.time(), CLIENT, 'burst', plan.host(), 30);
  if (plan.role === 'member' && random.chance(0.3)) plan.call(plan.time(), plan.host(), 'flood', 100, 5);
}

function faultsWhileForming(plan: Plan): void {
  restartTogether(plan, plan.time(0, plan.random.pick([SECOND, 5 * SECOND, FORMED])));
  mixFaults(plan, 0);
}

/** One member loses data, and is replaced. No more can be survived. */
function dataLoss(plan: Plan): void {
  const loss = plan.random.pick<DataLoss>(['flipped-bit', 'bad-sector', 'lost-records', 'lost-folder']);
  const at = plan.time(FORMED, FORMED + 10 * SECOND);
  plan.call(at, plan.host(), 'loseData', loss);
  // Only a leader can notice lost records, so further faults could lose writes. The operator needs space on the disk.
  if (loss !== 'lost-records')
    mixFaults(
      plan,
      at + SECOND,
      plan.defaults.filter(({ fault }) => fault.kind !== 'diskFull'),
    );
}

function slowLeader(plan: Plan): void {
  const leader = plan.host();
  const at = FORMED + 3 * SECOND;
  plan.call(FORMED, CLIENT, 'transferTo', leader);
  // Two saves in a row that far exceed an election timeout depose a leader anyway. Only the shortest need its handover.
  plan.inject(at, slowDisk(leader, plan.random.pick([2500, 1500, 800, 620]), LONG_FAULT_END - at));
  plan.expectService(at, FAILOVER_SECONDS);
}

/** All machines stop, and one of them does not come back until the faults end. */
function majorityRestart(plan: Plan): void {
  // The others have found each other through the first member if the cluster has grown.
  const [node = '', ...others] = plan.random.pick([plan.hosts, plan.random.shuffle(plan.hosts)]);
  plan.inject(FORMED, { kind: 'crash', node, for: LONG_FAULT_END - FORMED });
  restartTogether(plan, FORMED, others);
  plan.expectService(FORMED + 5 * SECOND, FAILOVER_SECONDS);
}

/** Bursts meet slow disks on all machines. */
function overload(plan: Plan): void {
  const end = FORMED + 15 * SECOND;
  const latency = plan.random.pick([100, 400, 1000]);
  plan.inject(FORMED, ...plan.hosts.map((node) => slowDisk(node, latency, end - FORMED)));
  plan.call(plan.time(FORMED, end), CLIENT, 'burst', plan.host(), plan.random.pick([40, 150]));
  if (plan.role === 'member') plan.call(FORMED, plan.host(), 'flood', plan.random.pick([200, 1000]), 15);
  plan.expectService(end, OVERLOAD_SECONDS);
}

/** The leader changes while all disks are slow and busy. */
function slowCluster(plan: Plan): void {
  plan.end = LONG_FAULT_END;
  plan.inject(FORMED, ...plan.hosts.map((node) => slowDisk(node, 400, plan.end - FORMED)));
  plan.call(FORMED, CLIENT, 'expectStableLeader', (plan.end - FORMED) / SECOND);
  plan.call(plan.time(FORMED + 2 * SECOND, FORMED + 5 * SECOND), CLIENT, 'transferTo', plan.host());
}

/** The main event of a run. */
interface Theme {
  readonly add: (plan: Plan, traits: Traits) => void;
  readonly weight: number;
  /** Default: it fits every deployment. */
  readonly fits?: (traits: Traits) => boolean;
}

const ofMembers = ({ isMember }: Traits): boolean => isMember;

/** The themes by their names, which the setting `theme` takes. */
export const THEMES: Readonly<Record<string, Theme>> = {
  'mixed-faults': { add: (plan) => mixFaults(plan, FORMED), weight: 3 },
  'faults-while-forming': { add: faultsWhileForming, weight: 2 },
  'data-loss': { add: dataLoss, weight: 4 },
  'slow-leader': { add: slowLeader, weight: 1 },
  'majority-restart': { add: majorityRestart, weight: 1 },
  'lost-minority': { add: lostMinority, weight: 4 },
  overload: { add: overload, weight: 1 },
  'crowded-port': { add: crowdedPort, weight: 1 },
  'broken-connections': { add: brokenConnections, weight: 1 },
  'lost-files': { add: lostFiles, weight: 2 },
  'damaged-snapshot': {
    add: damagedSnapshot,
    weight: 4,
    fits: ({ streams, compacts }) => streams && compacts,
  },
  'rolling-upgrade': { add: rollingUpgrade, weight: 2, fits: ofMembers },
  'abrupt-upgrade': { add: abruptUpgrade, weight: 1, fits: ofMembers },
  'undeclared-upgrade': { add: undeclaredUpgrade, weight: 1, fits: ofMembers },
  'lost-upgrade': { add: lostUpgrade, weight: 1, fits: ofMembers },
  'isolated-leader': { add: isolatedLeader, weight: 1, fits: ofMembers },
  'late-messages': { add: lateMessages, weight: 1, fits: ({ isMember }) => !isMember },
  // A snapshot takes several syncs, so one in every few saves would outlast the default timeouts on slow disks.
  'slow-cluster': { add: slowCluster, weight: 2, fits: ({ compacts }) => !compacts },
};

/** Adds the theme that the settings name. If they name none, or it does not fit them, the seed chooses one. */
function addTheme(plan: Plan, { theme, streams, compacts }: InputParts['settings'] = {}): void {
  const traits = { isMember: plan.role === 'member', streams: streams === 1, compacts: compacts === 1 };
  const fitting = Object.values(THEMES).filter(({ fits }) => fits?.(traits) ?? true);
  const named = fitting.find((each) => each === THEMES[String(theme)]);
  (named ?? plan.random.weighted(fitting.map((each) => [each, each.weight]))).add(plan, traits);
}

function addWorkload(plan: Plan): void {
  const { random } = plan;
  for (let left = random.pick([5, 20]); left > 0; left -= 1)
    plan.call(plan.time(0), CLIENT, 'write', plan.host());
  const addsFailures = plan.role === 'member' && !plan.choosesFailures;
  for (let left = addsFailures ? random.pick([0, 0, 1, 3, 10]) : 0; left > 0; left -= 1)
    plan.call(plan.time(0), CLIENT, 'write', plan.host(), 'invalid');
  if (addsFailures && random.chance(0.3))
    plan.call(plan.time(0), CLIENT, 'write', plan.host(), random.pick(NOT_JSON));
  // The register's users work at the same time, and around a fault.
  const at =
    plan.faults.length === 0
      ? plan.time()
      : Math.max(FORMED - 3 * SECOND, random.pick(plan.faults).at - 2 * SECOND);
  for (let user = 0; user < 2; user += 1) plan.call(at, CLIENT, 'useRegister', 12);
}

function addVisitors(plan: Plan): void {
  const { random } = plan;
  // A machine whose clock has stopped disagrees about the time of an expiry.
  if (plan.faults.some(({ fault }) => fault.kind === 'pause' && fault.clock === 'stopped')) return;
  for (const call of plan.role === 'controller'
    ? ['visitApi', 'visitApi', 'visitPeerPort']
    : ['visitPeerPort']) {
    const visitor: Visitor = {
      host: plan.host(),
      certificate: random.pick([
        'none',
        'none',
        'client',
        'operator',
        'peer',
        'expiring',
        'expiring',
        'foreign',
      ]),
      connection: random.pick(['fresh', 'resumed', 'resumed', 'kept-alive']),
      maxVersion: random.pick(['TLSv1.2', 'TLSv1.3', 'TLSv1.3']),
    };
    // The visits span the time at which a certificate expires.
    plan.call(plan.time(19 * SECOND, 27 * SECOND), CLIENT, call, visitor);
  }
}

function addLongPartition(plan: Plan): void {
  const [one = '', ...others] = plan.random.shuffle(plan.hosts);
  const groups = plan.random.pick([[[one], others], plan.hosts.map((host) => [host])]);
  plan.inject(plan.end + SECOND, { kind: 'partition', groups, for: LONG_PARTITION.duration });
}

/** Generates the network, the faults and the requests of a run. It lasts until its last fault ends. */
export function generatePlan(role: Role, random: RandomSource, input: InputParts): Partial<InputParts> {
  // A shorter run has no room for a theme, and only forms and audits the cluster.
  if (input.chaos < MINUTE) return { faults: [] };
  const plan = new Plan(random, role, input.faults);
  addTheme(plan, input.settings);
  addWorkload(plan);
  addVisitors(plan);
  plan.inject(plan.end, { kind: 'heal', target: 'all' });
  if (random.chance(LONG_PARTITION.chance)) addLongPartition(plan);
  const latency = (max: number) => [(max * MILLISECOND) / 10, max * MILLISECOND] as const;
  return {
    faults: plan.faults,
    requests: plan.requests,
    // Between faults, the machines are good enough for the default timeouts.
    network: { ...input.network, latency: latency(random.pick([1, 10, 40])), loss: 0 },
    disk: { ...input.disk, latency: latency(random.pick([1, 5, 20])) },
  };
}
