import type {
  LeaderView,
  StatusHeartbeat,
  StatusRecord,
  StatusState,
} from '../../../../core/controller/index.ts';
import type { ClusterContext } from '../../cluster.ts';
import { ControllerFixture, documented } from '../../testing/controllers.ts';
import { statuses } from '../statuses.ts';
import { statusConvergence } from '../../observer/observed-families.ts';

/** One millisecond, in microseconds. */
export const MS = 1000;
/** One second, in microseconds. */
export const SECOND = 1000 * MS;

/**
 * Returns a fixture of started controllers that have had no contact. `ignored` lists the properties that the
 * test may violate.
 */
export function startedControllers(
  of: ClusterContext = documented,
  ...ignored: readonly string[]
): ControllerFixture {
  const fixture = new ControllerFixture(statuses(of));
  for (const property of ignored) fixture.ignoring(property);
  return fixture.startControllers();
}

/** Returns a fixture of controllers that see each other and have no leader, for tests of their lists only. */
export function connectedControllers(of: ClusterContext = documented): ControllerFixture {
  return startedControllers(of, 'dynamic-threshold', 'active-sync').setAllOnline();
}

/** Returns a fixture of controllers that see each other, which checks converges-in-3s and lists-are-right. */
export function listingControllers(of: ClusterContext = documented): ControllerFixture {
  return new ControllerFixture(statusConvergence(of)).startControllers().setAllOnline();
}

/** Delivers this many heartbeats from one controller to another, which took this long. */
export function deliverHeartbeats(
  fixture: ControllerFixture,
  [from, to]: readonly [number, number],
  count: number,
  delay = 0,
): ControllerFixture {
  for (let sent = 0; sent < count; sent += 1) fixture.deliver(from, to, heartbeat(from, to, {}), delay);
  return fixture;
}

/** Returns the documented context with these changes to its network profile. */
export function withNetwork(network: Partial<ClusterContext['profile']['network']>): ClusterContext {
  const { profile } = documented;
  return { ...documented, profile: { ...profile, network: { ...profile.network, ...network } } };
}

/** Returns the status records for these statuses, by node. Undefined stands for a missing record. */
export const records = (...online: readonly (boolean | undefined)[]): (StatusRecord | undefined)[] =>
  online.map((each, id) => (each === undefined ? undefined : { online: each, incarnation: id + 1 }));

/** Returns a leader's report whose statuses never end. */
export function reportOf(from: number, view: LeaderView): StatusState['leaderReport'] {
  return { from, view, endsAt: view.online.map(() => Infinity), contact: null, roundEndsAt: -1 };
}

/** Returns a heartbeat message from one controller to another, with the given changes. */
export function heartbeat(from: number, to: number, change: Partial<StatusHeartbeat>): StatusHeartbeat {
  return {
    kind: 'heartbeat',
    incarnation: from + 1,
    to: to + 1,
    sentAt: 0,
    echo: -1,
    latest: -1,
    held: -1,
    preferred: false,
    view: null,
    ...change,
  };
}
