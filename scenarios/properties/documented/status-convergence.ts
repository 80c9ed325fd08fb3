import { defineExcuse } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { Observation, Verdict } from './observation.ts';
import { TrueStatuses, formatStatus, isListedAs, rowOf } from './true-statuses.ts';
import type { TrueStatus } from './true-statuses.ts';
import type { DeclaredProperty } from '../declaration.ts';

/** The time within which a list must show the true status (requirement S1.6). */
export const CONVERGENCE_BOUND: Micros = 3_000_000;

/** Exemption b, where a list has needed more than 3 s. */
export const SLOW_LINK = defineExcuse({ effect: 'exempt', cause: 'behind a link that stayed slow' });

/** The declaration of the property. */
export const CONVERGES_IN_3S: DeclaredProperty = {
  id: 'converges-in-3s',
  tier: 'documented',
  subject: 'status-convergence',
  sentence:
    "When everything that determines whether one controller is online for another has been constant for 3 s, the other's list shows the correct status. If a link that has stayed slow breaks, they begin one round trip of that link later.",
  requirements: ['C4', 'S1.5', 'S1.6', 'S1.7'],
  kind: 'eventually',
  bounds: { checkedConvergenceMs: CONVERGENCE_BOUND / 1000 },
  measureDescriptions: {
    checkedConvergenceMs: 'Time from a status change until a controller lists it',
    statusConvergenceMs:
      'Also counts changes under settings or delays for which no limit is promised. The limit applies to checkedConvergenceMs.',
  },
};

/**
 * Specifies converges-in-3s.
 *
 * RULE
 * 1. Once everything that decides a member's {@link TrueStatus} has been constant for 3 s, `list controllers` shows
 *    that status, and keeps showing it. The 3 s also restart if a broken link comes back to a node that has led within
 *    the last 3 s, because it may deliver that node's view.
 * 2. The list has a row for each member that the controller has last logged in `members.changed`. A leader lists
 *    itself as the incarnation that is on its disk, so wrong incarnations cannot take rows out of rule 1.
 * 3. After the same 3 s, `/members` shows the member as connected exactly if the list's local status is online.
 *
 * EXEMPTIONS
 * a. A row without a true status is not checked, because both statuses are acceptable.
 * b. A link that stays slow is outside the documented network, and must get a longer timeout (requirement S1.3). If it
 *    breaks, the 3 s begin one of its round trips later, for the row of that peer, or for all rows if the peer has led.
 *    Heartbeats that are merely late extend nothing.
 * c. The 3 s are documented only for certain settings and networks. Other runs do not start this specification.
 */
export function statusConverges(world: Observation, verdict: Verdict): void {
  const statuses = TrueStatuses.of(world);
  const loggedMembers = new Map<number, readonly { readonly id: number }[]>();

  function checkStatus(truth: TrueStatus, isDeadline: boolean): void {
    const { observer, subject, online, reference, since } = truth;
    if (online === undefined || statuses.of(observer, subject) !== truth) return;
    if (isDeadline) verdict.exercise();
    if (statuses.listed(truth) === online) {
      if (isDeadline) checkMembers(truth);
      return;
    }
    const [a, b] = [world.name(observer), world.name(subject)];
    const viewpoint =
      reference === observer ? `${a} reaches no other leader` : `${a} follows ${world.name(reference)}`;
    verdict.violate({
      node: observer,
      others: [...new Set([subject, reference])].filter((node) => node !== observer),
      message: `${a} lists ${b} as ${formatStatus(!online)}, although nothing has changed for ${world.now - since} µs.`,
      expected: `${formatStatus(online)} within ${CONVERGENCE_BOUND} µs (${viewpoint})`,
      seen: formatStatus(!online),
      since,
    });
  }

  function countExemption(truth: TrueStatus): void {
    const isCurrent = statuses.of(truth.observer, truth.subject) === truth;
    if (isCurrent && statuses.listed(truth) !== truth.online) verdict.excuse(SLOW_LINK);
  }

  function checkMembers({ observer, subject, since }: TrueStatus): void {
    const responses = world.responses(observer);
    const local = rowOf(responses, subject)?.local;
    if (responses?.isMember !== true || local === undefined) return;
    const isConnected = world.members(observer).find(({ id }) => id === subject)?.isConnected;
    if (isConnected === local) return;
    verdict.violate({
      node: observer,
      others: subject === observer ? [] : [subject],
      message: `${world.name(observer)} finds ${world.name(subject)} ${formatStatus(local)}, which its /members contradicts.`,
      expected: `isConnected: ${local}`,
      seen: isConnected === undefined ? 'no row' : `isConnected: ${isConnected}`,
      since,
    });
  }

  function checkRows(node: number): void {
    const responses = world.responses(node);
    if (responses?.isMember !== true) return;
    const own = rowOf(responses, node);
    if (responses.holdsLease && own !== undefined && !isListedAs(responses, node, world.disk(node))) {
      const message = `${world.name(node)} leads, and lists itself as another incarnation.`;
      verdict.violate({
        node,
        message,
        expected: `${world.disk(node)?.incarnation}`,
        seen: `${own.incarnation}`,
      });
    }
    const missing = loggedMembers.get(node)?.find(({ id }) => !responses.list.some((row) => row.id === id));
    if (missing === undefined) return;
    verdict.violate({
      node,
      others: missing.id === node ? [] : [missing.id],
      message: `${world.name(node)} does not list ${world.name(missing.id)}, which it has logged as a member.`,
      expected: 'a row that says online or offline',
      seen: 'no row',
    });
  }

  statuses.listen({
    onTruth(truth) {
      if (truth.online === undefined) return;
      const deadline = truth.since + CONVERGENCE_BOUND;
      if (truth.postponedBy > 0) world.at(deadline - truth.postponedBy, () => countExemption(truth));
      world.at(deadline, () => checkStatus(truth, true));
    },
    onListed(truth) {
      if (world.now >= truth.since + CONVERGENCE_BOUND) checkStatus(truth, false);
    },
  });
  world.listen({
    onLog(node, line) {
      if (line.kind !== 'cluster-event' || line.event.eventType !== 'members.changed') return;
      loggedMembers.set(node, line.event.peers ?? []);
      world.whenIdle(node, () => checkRows(node));
    },
    onResponses: (node) => world.whenIdle(node, () => checkRows(node)),
    onDisk: (node) => loggedMembers.delete(node),
    onStop: (node) => loggedMembers.delete(node),
  });
}
