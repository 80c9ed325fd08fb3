import { isNode, isSeq } from 'yaml';
import type { Node } from 'yaml';
import type { Range } from '../../../sim/format/yaml/quantity.ts';
import type { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';
import { MILLISECOND, formatDuration } from '../../../sim/index.ts';
import type { ControllerConfiguration } from './configuration-schema.ts';
import { LEASE_ADVICE, findShortLease } from './contact-interval.ts';
import { withDefaults } from './defaults.ts';
import type { CompleteConfiguration } from './defaults.ts';
import { pathInFile, valueIn } from './key-in.ts';

/** The largest `maxAppendEntries` that hashicorp/raft accepts. */
const MAX_APPEND_ENTRIES = 1024;

/** The shortest timeout that hashicorp/raft accepts. */
const MIN_TIMEOUT = 5 * MILLISECOND;

/** The longest round trip for which status convergence is specified, in microseconds: 200 ms each way. */
const ROUND_TRIP = 400 * MILLISECOND;

type Path = readonly [section: 'raft' | 'controller' | 'eviction', ...keys: string[]];

/** A constraint that one setting must not exceed another. */
interface OrderConstraint {
  readonly lower: Path;
  readonly upper: Path;
  /** Whether the two settings must also differ. */
  readonly strict: boolean;
  /**
   * Set if the constraint applies only when the lower setting is stated, because its default is derived from
   * another setting.
   */
  readonly ifStated?: true;
  /** The reason for the constraint, for the error message. */
  readonly why: string;
}

/** The constraints between settings. hashicorp/raft refuses to start if one of the first two is violated. */
const ORDER_CONSTRAINTS: readonly OrderConstraint[] = [
  {
    lower: ['raft', 'leaderLeaseTimeout'],
    upper: ['raft', 'heartbeatTimeout'],
    strict: false,
    why: 'voters stay with a leader no longer than that',
  },
  {
    lower: ['raft', 'heartbeatTimeout'],
    upper: ['raft', 'electionTimeout'],
    strict: false,
    why: 'hashicorp/raft does not start otherwise',
  },
  {
    lower: ['raft', 'heartbeatInterval'],
    upper: ['raft', 'leaderLeaseTimeout'],
    strict: true,
    ifStated: true,
    why: 'otherwise a leader steps down between two heartbeats',
  },
  {
    lower: ['raft', 'warnWhenLeaderlessFor'],
    upper: ['raft', 'criticalWhenLeaderlessFor'],
    strict: true,
    why: 'the second level comes after the first',
  },
  {
    lower: ['raft', 'leaderlessEndsAfter'],
    upper: ['raft', 'warnWhenLeaderlessFor'],
    strict: false,
    ifStated: true,
    why: 'otherwise leaders that stay for longer than it takes to warn do not end a leaderless episode',
  },
  {
    lower: ['controller', 'join', 'stepTimeout'],
    upper: ['controller', 'join', 'timeout'],
    strict: true,
    why: 'otherwise a join times out before its first check does',
  },
  {
    lower: ['controller', 'heartbeat', 'base_timeout'],
    upper: ['eviction', 'after'],
    strict: true,
    why: 'otherwise members are removed before they count as offline',
  },
];

/**
 * Validates the rules that span several settings of a controller's file, including their defaults. A conflict
 * with a default is reported at the setting that is stated.
 */
export function checkConfiguration(stated: ControllerConfiguration, root: Node, top: YamlLocation): void {
  const complete = withDefaults(stated);
  for (const { lower, upper, strict, ifStated, why } of ORDER_CONSTRAINTS) {
    const low = valueAt(complete, lower);
    const high = valueAt(complete, upper);
    // Without `eviction.after` there is no eviction.
    if (high === undefined || low === undefined) continue;
    if (strict ? low < high : low <= high) continue;
    const [lowNode, highNode] = [nodeAt(root, lower), nodeAt(root, upper)];
    if (ifStated === true && lowNode === undefined) continue;
    const name = (path: Path): string => path[path.length - 1] ?? '';
    if (lowNode !== undefined) {
      const but = strict ? 'less than' : 'at most';
      const byDefault = highNode === undefined ? ' by default' : '';
      locationOf(top, root, lower).report(lowNode, {
        expected: `${but} ${name(upper)}, ${formatDuration(high)}${byDefault}: ${why}`,
      });
    } else if (highNode !== undefined) {
      const but = strict ? 'more than' : 'at least';
      locationOf(top, root, upper).report(highNode, {
        expected: `${but} ${name(lower)}, ${formatDuration(low)} by default (state it too, if it is to be shorter): ${why}`,
      });
    }
  }
  checkLease(stated, root, top);
  checkHeartbeats(complete, root, top);
  checkReservation(complete, root, top);
  checkSeeds(stated, root, top);
  for (const key of ['electionTimeout', 'heartbeatTimeout', 'leaderLeaseTimeout'] as const) {
    const node = nodeAt(root, ['raft', key]);
    if (node === undefined || (stated.raft?.[key]?.[0] ?? Infinity) >= MIN_TIMEOUT) continue;
    locationOf(top, root, ['raft', key]).report(node, {
      expected: `at least ${formatDuration(MIN_TIMEOUT)}: hashicorp/raft does not start otherwise`,
    });
  }
  const entries = ['raft', 'maxAppendEntries'] as const;
  const node = nodeAt(root, entries);
  if (node !== undefined && (valueAt(complete, entries) ?? 0) > MAX_APPEND_ENTRIES) {
    locationOf(top, root, entries).report(node, {
      expected: `at most ${MAX_APPEND_ENTRIES}: hashicorp/raft does not start otherwise`,
    });
  }
}

/**
 * Checks that hashicorp/raft's leader can renew its lease at all. A file that states `heartbeatInterval` works for
 * Lockstep's own controller, and only gets a warning.
 */
function checkLease(stated: ControllerConfiguration, root: Node, top: YamlLocation): void {
  const lease = findShortLease(stated, root, top);
  if (lease?.isHopeless !== true || stated.raft?.heartbeatInterval !== undefined) return;
  lease.location.report(lease.node, { expected: `${LEASE_ADVICE}: ${lease.why}, so no leader can stay` });
}

/**
 * Checks that the offline timeout exceeds the age that a proof of life can reach, which is two intervals and
 * a round trip. A heartbeat is echoed with the peer's next heartbeat, and the next proof follows an interval
 * later.
 */
function checkHeartbeats(complete: CompleteConfiguration, root: Node, top: YamlLocation): void {
  const intervalPath = ['controller', 'heartbeat', 'interval'] as const;
  const timeoutPath = ['controller', 'heartbeat', 'base_timeout'] as const;
  const interval = valueAt(complete, intervalPath) ?? 0;
  const timeout = valueAt(complete, timeoutPath) ?? 0;
  const oldest = 2 * interval + ROUND_TRIP;
  if (oldest < timeout) return;
  const why = `otherwise every controller is offline now and then, because proof of life is up to two intervals and a round trip (${formatDuration(ROUND_TRIP)}) old`;
  const [intervalNode, timeoutNode] = [nodeAt(root, intervalPath), nodeAt(root, timeoutPath)];
  if (intervalNode !== undefined && timeout > ROUND_TRIP + 2 * MILLISECOND) {
    const byDefault = timeoutNode === undefined ? ' by default' : '';
    const max = Math.floor((timeout - ROUND_TRIP) / 2);
    locationOf(top, root, intervalPath).report(intervalNode, {
      expected: `less than ${formatDuration(max)}, base_timeout being ${formatDuration(timeout)}${byDefault}: ${why}`,
    });
  } else if (timeoutNode !== undefined) {
    const byDefault = intervalNode === undefined ? ' by default' : '';
    locationOf(top, root, timeoutPath).report(timeoutNode, {
      expected: `more than ${formatDuration(oldest)}, interval being ${formatDuration(interval)}${byDefault}: ${why}`,
    });
  }
}

/**
 * Checks that a joining node's reservation for a cluster lasts until the join is complete. The node is
 * reserved before its configuration entry is proposed, so the reservation time must cover one step timeout
 * plus the bind timeout.
 */
function checkReservation(complete: CompleteConfiguration, root: Node, top: YamlLocation): void {
  const keys = ['reservationTime', 'bindTimeout', 'stepTimeout'] as const;
  const paths = keys.map((key) => ['controller', 'join', key] as const);
  const [reserved = 0, bind = 0, step = 0] = paths.map((path) => valueAt(complete, path));
  if (reserved >= step + bind) return;
  const path = paths.find((each) => nodeAt(root, each) !== undefined);
  const node = path === undefined ? undefined : nodeAt(root, path);
  if (path === undefined || node === undefined) return;
  const why =
    'otherwise a node is no longer reserved when it may still be bound, and its join fails needlessly';
  const needs = `stepTimeout and bindTimeout together, ${formatDuration(step + bind)}`;
  locationOf(top, root, path).report(node, {
    expected:
      path[2] === 'reservationTime'
        ? `at least ${needs}: ${why}`
        : `no more than a reservationTime of ${formatDuration(reserved)} by default allows for ${needs}: ${why}`,
  });
}

/** Checks that a controller does not list itself as a seed. */
function checkSeeds(
  { address: own, discovery }: ControllerConfiguration,
  root: Node,
  top: YamlLocation,
): void {
  const at = discovery?.seeds?.findIndex((seed) => own !== undefined && seed === own) ?? -1;
  if (at < 0) return;
  const seeds = valueIn(root, 'discovery', 'seeds');
  const node = isSeq(seeds) ? seeds.items[at] : undefined;
  if (!isNode(node)) return;
  top
    .key('discovery')
    .key('seeds')
    .item(at)
    .report(node, {
      found: `${own}, this controller's own advertiseAddress`,
      expected: 'the addresses of others: a controller learns nothing from itself',
    });
}

/** Returns the value of a setting, or undefined if it is omitted and has no default. */
function valueAt(complete: CompleteConfiguration, [section, ...keys]: Path): number | undefined {
  let value: unknown = complete[section];
  for (const key of keys) value = (value as Readonly<Record<string, unknown>>)[key];
  return (value as Range | undefined)?.[0];
}

/** Returns the YAML node of a setting, or undefined if the file does not state it. */
function nodeAt(root: Node, path: Path): Node | undefined {
  return valueIn(root, ...pathInFile(root, path));
}

function locationOf(top: YamlLocation, root: Node, path: Path): YamlLocation {
  return pathInFile(root, path).reduce((location, key) => location.key(key), top);
}
