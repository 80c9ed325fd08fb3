import { settledConfiguration } from '../tracking/log-reading.ts';
import { controllerRule } from '../steps/step.ts';
import type { ControllerStep, Rule } from '../steps/step.ts';

/** The step rules about the peers that a controller monitors, and the statuses that it derives. */
export const STATUS_RULES: readonly Rule<ControllerStep>[] = [
  controllerRule({
    id: 'peers-are-the-members',
    subject: 'status-convergence',
    sentence:
      'A member monitors every other member of its latest and of its last committed configuration, under the latest incarnation that they name.',
    requirements: ['S1.3'],
    when: ({ node, before, after, was, is }) =>
      (before.configuration !== after.configuration || was.settled !== is.settled) &&
      !after.durable.removed &&
      after.configuration.members.some(
        ({ id, incarnation }) => id === node && incarnation === after.durable.incarnation,
      ),
    check(step) {
      const { node, after, is } = step;
      const latest = after.configuration.members;
      const leaving = settledConfiguration({ raft: after, settled: is.settled }).members.filter(
        ({ id }) => !latest.some((member) => member.id === id),
      );
      const other = [...latest, ...leaving].find(
        ({ id, incarnation }) => id !== node && is.status.peers[id]?.incarnation !== incarnation,
      );
      return other === undefined
        ? null
        : `does not monitor the current incarnation of ${step.name(other.id)}`;
    },
    expected: 'a peer for each member',
  }),
  controllerRule({
    id: 'word-goes-with-its-leader',
    subject: 'status-convergence',
    sentence: 'A controller does not keep the view of a leader that it has marked offline.',
    requirements: ['S1.6'],
    on: ['expiry timer'],
    when: ({ was }) => was.status.leaderReport !== null,
    check(step) {
      const { leaderReport, peers } = step.is.status;
      // The statuses of a leader that is not a peer end by themselves.
      if (leaderReport === null || leaderReport.unlistedSentAt !== undefined) return null;
      return peers[leaderReport.from]?.online === true
        ? null
        : `keeps the view of ${step.name(leaderReport.from)}, which is offline`;
    },
    expected: 'its own view',
  }),
  controllerRule({
    id: 'differences-are-proposed',
    subject: 'status-convergence',
    sentence:
      'For every status record that differs from its view, a leader with a lease has proposed a correction within the last eight heartbeat intervals.',
    requirements: ['S1.1', 'S1.4'],
    on: ['beat timer'],
    // A single voter commits in the same step and then compares again, so its steps are skipped.
    when: ({ before, after, is }) => is.status.view !== null && after.replica === before.replica,
    check(step) {
      const { now, after, is } = step;
      const { view, proposed } = is.status;
      for (const { id, incarnation } of after.configuration.members) {
        const online = view?.online[id];
        const record = after.replica.machine.status[id];
        if (online === undefined || (record?.incarnation === incarnation && record.online === online))
          continue;
        const proposal = proposed[id];
        if (proposal?.online !== online || now - proposal.at >= 8 * is.fixed.settings.heartbeat.interval)
          return `does not propose that ${step.name(id)} is ${online ? 'online' : 'offline'}`;
      }
      return null;
    },
    expected: 'a recent proposal for every record that differs',
  }),
];
