import type { ControllerState, ListedController, ClusterEvent } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { listOf } from '../../nodes/releases/own-version.ts';
import type { View } from '../../properties/cluster.ts';
import type { EntryVerdict, ListedRow, ListMoment, ObservedList } from './operator-view.ts';
import type { StatusRows } from '../../properties/documented/status-rows.ts';

/** The states of all running controllers at one time. It is cheap to take, because states are immutable. */
export interface ListSnapshot {
  readonly at: number;
  /** The number of rows, over all controllers' lists, whose online status differs from the true one. */
  readonly wrong: number;
  /** The number of controllers whose list is not empty. */
  readonly observers: number;
  /**
   * The number of rows, over all controllers' lists, whose true online status is known, so that they can be
   * checked.
   */
  readonly checkable: number;
  readonly states: readonly (ControllerState | undefined)[];
  readonly connections: ConnectionTimes;
  /**
   * The true status, indexed by observer and then by controller. It is undefined where it cannot be checked.
   */
  readonly truth: readonly (readonly (boolean | undefined)[])[];
}

/** Takes a snapshot of the given controller states and their true statuses at the current time. */
export function snapshotOf(
  states: readonly (ControllerState | undefined)[],
  view: View,
  truth: StatusRows,
  connections: ConnectionTimes,
): ListSnapshot {
  const nodes = states.map((_, node) => node);
  const lists = states.map((state) => (state === undefined ? [] : listOf(state)));
  return {
    at: view.now,
    wrong: wrongEntries(states, truth),
    observers: lists.filter((list) => list.length > 0).length,
    checkable: lists
      .map((list, a) => list.filter(({ id }) => truth.expected(a, id)?.online !== undefined).length)
      .reduce((sum, each) => sum + each, 0),
    states: [...states],
    connections,
    truth: nodes.map((a) => nodes.map((b) => truth.expected(a, b)?.online)),
  };
}

/** Counts the rows in these controllers' lists that differ from the true status, where there is one. */
export function wrongEntries(states: readonly (ControllerState | undefined)[], truth: StatusRows): number {
  return states.flatMap((state, a) =>
    (state === undefined ? [] : listOf(state)).filter(
      ({ id, online }) => truth.expected(a, id)?.online === !online,
    ),
  ).length;
}

/** Returns the controller lists of a snapshot, with identical lists merged. */
export function listMoment(snapshot: ListSnapshot, title: string, view: View): ListMoment {
  const lists = new Map<string, { observers: string[]; rows: readonly ListedRow[] }>();
  snapshot.states.forEach((state, observer) => {
    if (state === undefined) return;
    const listed = listOf(state);
    if (listed.length === 0) return;
    const truth = snapshot.truth[observer] ?? [];
    const connected = snapshot.connections[observer] ?? [];
    const rows = listed
      .map((each) => rowOf(each, truth[each.id], connected[each.id] ?? -1, view))
      .sort(byName);
    const rowKeys = rows.map(
      ({ id, role, online, verdict, isPreferredLeader }) =>
        `${id} ${role} ${String(online)} ${verdict} ${String(isPreferredLeader)}`,
    );
    const key = rowKeys.join();
    const same = lists.get(key);
    if (same === undefined) lists.set(key, { observers: [view.name(observer)], rows });
    else same.observers.push(view.name(observer));
  });
  const observed: ObservedList[] = [...lists.values()];
  observed.sort((a, b) => b.observers.length - a.observers.length);
  const wrong = countEntries('wrong', observed);
  return { at: snapshot.at, title, wrong, unjudged: countEntries('unjudged', observed), lists: observed };
}

/**
 * Counts the rows with the given verdict (correct, wrong or unknown) in the controller lists of all
 * observers.
 */
function countEntries(verdict: EntryVerdict, lists: readonly ObservedList[]): number {
  const countIn = (rows: readonly ListedRow[]): number =>
    rows.filter((row) => row.verdict === verdict).length;
  return lists.reduce((sum, { observers, rows }) => sum + observers.length * countIn(rows), 0);
}

function rowOf(
  listed: ListedController,
  truth: boolean | undefined,
  lastConnected: Micros,
  view: View,
): ListedRow {
  const { id, isPreferredLeader, isLeader, isVoter, online, local, cluster } = listed;
  const role = isLeader ? 'leader' : isVoter ? 'voter' : 'learner';
  const verdict = truth === undefined ? 'unjudged' : truth === online ? 'right' : 'wrong';
  return { id: view.name(id), lastConnected, isPreferredLeader, role, online, local, cluster, verdict };
}

function byName(a: ListedRow, b: ListedRow): number {
  return a.id.length - b.id.length || (a.id < b.id ? -1 : 1);
}

/**
 * The time of the last connection, indexed by observer and then by controller. It is undefined if there was
 * none since the observer started.
 */
type ConnectionTimes = readonly (readonly (Micros | undefined)[])[];

/** Records when each controller last saw each other one connect. */
export class LastConnected {
  private readonly times: (Micros | undefined)[][] = [];

  constructor(nodeCount: number) {
    for (let node = 0; node < nodeCount; node += 1) this.times.push([]);
  }

  /** Resets a starting controller's times, because it remembers no earlier connections. */
  onStart(node: number, now: Micros): void {
    const own: (Micros | undefined)[] = [];
    own[node] = now;
    this.times[node] = own;
  }

  onEvent(node: number, { eventType, peers }: ClusterEvent, now: Micros): void {
    const own = this.times[node];
    if (eventType !== 'peer.connected' || own === undefined) return;
    for (const { id } of peers ?? []) own[id] = now;
  }

  /** A copy of the current times. */
  get now(): ConnectionTimes {
    return this.times.map((own) => [...own]);
  }
}
