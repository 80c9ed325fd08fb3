import type { JoinRequest } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { ClusterData, LogLine, Observation, Verdict } from './observation.ts';
import { isListedAs, rowOf } from './list-rows.ts';
import { watchStrayMembers } from './stray-members.ts';
import type { DeclaredProperty } from '../declaration.ts';

/** The content of a disk from a true time on. `local` is the same time by the node's clock. */
interface DiskPeriod {
  readonly data: ClusterData | null;
  readonly since: Micros;
  readonly local: Micros;
}

/** For how long a node is reserved, and within which time a working leader removes a member that cannot join. */
export interface JoinTimes {
  readonly reservation: Micros;
  readonly removal: Micros;
}

/** The declaration of the property. */
export const JOIN_REJECTS_INITIALISED: DeclaredProperty = {
  id: 'join-rejects-initialised',
  tier: 'documented',
  subject: 'join-validation',
  sentence:
    'A node that is already initialized fails the state check, grants no reservation and is not added, unless it already is a member of this cluster with the requested suffrage and address.',
  requirements: ['C4', 'S2.2', 'S2.8'],
  kind: 'always',
};

/**
 * Specifies join-rejects-initialised. A node is initialized if its disk has cluster data.
 *
 * RULE
 * 1. An initialized node does not pass a join's state check, and is not reserved for a cluster.
 * 2. It does not enter a leader's list as a new member.
 * 3. Its data is never replaced by that of another cluster or incarnation, unless the disk was blank in between.
 * 4. An operator's request to join it does not succeed.
 *
 * EXEMPTIONS
 * a. A retry must be safe. A node that the leader already lists may pass the state check, and the request may succeed
 *    if it has the member's address and suffrage, or arrives while the node's own join is still under way.
 * b. A leader acts on responses, so it is enough that the node was blank at some time during the step or request.
 * c. No leader can prevent that a reserved node is initialized after its reservation has expired, or was lost with
 *    its disk. The entry may then be committed, but the node does not take it up (rule 3). It is never reported as
 *    joined or given a vote, and a working leader removes it in time (`stray-members.ts`).
 */
export function joinRejectsInitialised(world: Observation, verdict: Verdict, times: JoinTimes): void {
  const reservationTime = times.reservation;
  const addStrayMember = watchStrayMembers(world, verdict, times.removal);
  const history = new Map<number, DiskPeriod[]>();
  /** By `cluster/join`: the true time at which the join's current step began. */
  const stepStarts = new Map<string, Micros>();
  /** By node and member incarnation: the local time at which the reservation ends. */
  const reservations = new Map<number, Map<number, Micros>>();
  /** By node: the earliest end of its latest reservation, which it does not log if it crashes as it saves it. */
  const unloggedReservations = new Map<number, Micros>();
  /** By cluster: each `node/incarnation` that its leaders have listed. */
  const listed = new Map<number, Set<string>>();
  /** By id: the requests that have not been justified by a or b so far. */
  const unjustified = new Map<number, { readonly request: JoinRequest; readonly isOwnAddress: boolean }>();
  /** By node: the leader that has reserved it, until that logs the end of the join. */
  const joining = new Map<number, number>();

  const leads = (node: number): boolean => rowOf(world.responses(node), node)?.isLeader === true;

  function disksSince(node: number, time: Micros): readonly (ClusterData | null)[] {
    const periods = history.get(node) ?? [];
    const then = periods.findLast(({ since }) => since <= time)?.data ?? null;
    return [then, ...periods.filter(({ since }) => since > time).map(({ data }) => data)];
  }

  function violate(node: number, target: number, message: string, expected = 'ALREADY_INITIALIZED'): void {
    const seen = `${world.name(target)} has the data of cluster ${world.disk(target)?.cluster ?? 'none'}`;
    verdict.violate({ node, others: node === target ? [] : [target], message, expected, seen });
  }

  function checkStep(leader: number, line: Extract<LogLine, { kind: 'join-audit' }>): void {
    const { cluster, join, node, layer, outcome } = line;
    const disks = disksSince(node, stepStarts.get(`${cluster}/${join}`) ?? 0);
    stepStarts.set(`${cluster}/${join}`, world.now);
    if (layer === 'consistency' && outcome === 'passed')
      unloggedReservations.set(node, world.clock(node) + reservationTime);
    if (layer !== 'state' && layer !== 'reservation') return;
    if (layer === 'reservation' && outcome === 'passed') joining.set(node, leader);
    if (outcome === 'passed' || !disks.includes(null)) verdict.exercise();
    if (outcome !== 'passed' || disks.includes(null)) return;
    if (layer === 'state' && disks.some((data) => isListedAs(world.responses(leader), node, data))) return;
    const deed = layer === 'state' ? 'accepts the state of' : 'has reserved';
    violate(leader, node, `${world.name(leader)} ${deed} ${world.name(node)}, which is already initialized.`);
  }

  function checkReservation(node: number, incarnation: number, at: Micros): void {
    reservations.set(
      node,
      (reservations.get(node) ?? new Map<number, Micros>()).set(incarnation, at + reservationTime),
    );
    if (world.disk(node) !== null)
      violate(node, node, `${world.name(node)} grants a reservation, although it is already initialized.`);
  }

  function checkNewMembers(leader: number): void {
    const cluster = world.disk(leader)?.cluster ?? 0;
    // The first list has the initial members, which have not joined.
    const isFirst = !listed.has(cluster);
    const known = listed.get(cluster) ?? new Set();
    listed.set(cluster, known);
    for (const { id, incarnation } of world.responses(leader)?.list ?? []) {
      if (known.has(`${id}/${incarnation}`)) continue;
      known.add(`${id}/${incarnation}`);
      if (isFirst) continue;
      verdict.exercise();
      const { data = null, local = 0 } = history.get(id)?.at(-1) ?? {};
      if (data === null || (data.cluster === cluster && data.incarnation === incarnation)) continue;
      const reservedUntil = reservations.get(id)?.get(incarnation) ?? unloggedReservations.get(id);
      if (local >= (reservedUntil ?? Infinity)) addStrayMember({ leader, cluster, node: id, incarnation });
      else
        violate(
          leader,
          id,
          `${world.name(leader)} adds ${world.name(id)} as a member, although it is already initialized.`,
        );
    }
  }

  function isMemberAsRequested({ node, suffrage }: JoinRequest): boolean {
    return world.controllers.filter(leads).some((leader) => {
      const isLearner = rowOf(world.responses(leader), node)?.suffrage === 'learner';
      return (
        isListedAs(world.responses(leader), node, world.disk(node)) &&
        (isLearner === (suffrage === 'learner') || joining.get(node) === leader)
      );
    });
  }

  function dropJustified(): void {
    for (const [id, { request, isOwnAddress }] of unjustified)
      if (world.disk(request.node) === null || (isOwnAddress && isMemberAsRequested(request)))
        unjustified.delete(id);
  }

  world.listen({
    onLog(node, line, at) {
      if (line.kind === 'join-audit') checkStep(node, line);
      else if (line.kind === 'join-ended' && line.join >= 0) joining.delete(line.node);
      else if (line.kind === 'join-reservation' && line.event === 'granted')
        checkReservation(node, line.ticket, at);
    },
    onResponses(node) {
      if (!leads(node)) return;
      checkNewMembers(node);
      dropJustified();
    },
    onDisk(node, before) {
      const data = world.disk(node);
      history.set(node, [...(history.get(node) ?? []), { data, since: world.now, local: world.clock(node) }]);
      dropJustified();
      if (before === null || data === null) return;
      const message = `${world.name(node)} joins a cluster, although it is already initialized.`;
      violate(node, node, message, `its data of cluster ${before.cluster} until the disk is blank`);
    },
    onDiskLost(node) {
      const own = reservations.get(node);
      for (const incarnation of own?.keys() ?? []) own?.set(incarnation, world.clock(node));
      if (unloggedReservations.has(node)) unloggedReservations.set(node, world.clock(node));
    },
    onJoinRequest(id, request, isOwnAddress) {
      unjustified.set(id, { request, isOwnAddress });
      dropJustified();
    },
    onJoinResponse(node, id, hasJoined) {
      const { request, isOwnAddress } = unjustified.get(id) ?? {};
      unjustified.delete(id);
      if (request === undefined || !hasJoined) return;
      const how = isOwnAddress === true ? `as a ${request.suffrage}` : `at ${request.address}`;
      const claim = `${world.name(node)} reports that ${world.name(request.node)} has joined ${how}`;
      violate(node, request.node, `${claim}, although it is initialized and no such member.`);
    },
  });
}
