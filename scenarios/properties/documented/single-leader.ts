import { TermLeaders } from '../../../sim/index.ts';
import type { Observation, Verdict } from './observation.ts';
import type { DeclaredProperty } from '../declaration.ts';

/** The declaration of the property. */
export const ONE_LEADER_PER_TERM: DeclaredProperty = {
  id: 'one-leader-per-term',
  tier: 'documented',
  subject: 'single-leader',
  sentence: 'A term has at most one leader over the whole run, restarts included.',
  requirements: ['C4', 'S0.7'],
  kind: 'always',
};

/**
 * Specifies one-leader-per-term.
 *
 * RULE
 * 1. All log lines that name the leader of a term name the same node, over the whole run and across restarts.
 * 2. A controller lists as leader, and claims to be, only the node that its log has last named. This holds for
 *    `list controllers`, `/members`, `/raft-checks` and the leader endpoint.
 * 3. A refusal, which may have been forwarded, refers a client only to a node that some log has named as a leader.
 *
 * Leaders of different terms may overlap until the old one learns of the new term. one-answer-200 ensures that only
 * one of them acts.
 *
 * EXEMPTIONS
 * A cluster that an operator has bootstrapped counts its own terms. Clusters that form by themselves do not, so a
 * second one violates the rule.
 */
export function oneLeaderPerTerm(world: Observation, verdict: Verdict): void {
  const leaders = new TermLeaders((node) => world.name(node));
  /** By cluster: whether it counts its own terms. */
  const isSeparate = new Map<number, boolean>();
  const askedToBootstrap = new Set<number>();
  /** By node: the leader that it has last logged, or -1. */
  const logged = new Map<number, number>();
  const everNamed = new Set<number>();

  function checkTerm(node: number, leader: number, term: number): void {
    everNamed.add(leader);
    const cluster = world.disk(node)?.cluster ?? 0;
    const violation = leaders.add({
      node,
      leader,
      term,
      cluster: isSeparate.get(cluster) === true ? cluster : 0,
    });
    if (violation !== null) verdict.violate(violation);
  }

  function checkResponses(node: number): void {
    const { list = [], holdsLease = false } = world.responses(node) ?? {};
    const leader = logged.get(node) ?? -1;
    const reported = [
      ...[...list, ...world.members(node)].filter(({ isLeader }) => isLeader).map(({ id }) => id),
      ...(holdsLease || world.claimsToLead(node) ? [node] : []),
    ];
    const wrong = reported.find((id) => id !== leader);
    if (wrong === undefined) return;
    verdict.violate({
      node,
      others: wrong === node ? [] : [wrong],
      message: `${world.name(node)} reports ${world.name(wrong)} as the leader, which its own log contradicts.`,
      expected: leader < 0 ? 'no leader' : `only ${world.name(leader)}`,
      seen: world.name(wrong),
    });
  }

  function checkHint(node: number, leader: number): void {
    if (everNamed.has(leader)) return;
    const message = `${world.name(node)} refers a client to ${world.name(leader)}, which has never led.`;
    verdict.violate({ node, message, expected: 'a node that was elected', seen: world.name(leader) });
  }

  world.listen({
    onLog(node, line) {
      if (line.kind === 'leadership-gained') {
        verdict.exercise();
        checkTerm(node, node, line.term);
      } else if (line.kind === 'leader-known') {
        logged.set(node, line.leader);
        if (line.leader >= 0) checkTerm(node, line.leader, line.term);
        world.whenIdle(node, () => checkResponses(node));
      }
    },
    onResponses: (node) => world.whenIdle(node, () => checkResponses(node)),
    onLeaderHint(node, leader) {
      if (!everNamed.has(leader)) world.whenIdle(node, () => checkHint(node, leader));
    },
    onInit: (node) => askedToBootstrap.add(node),
    onDisk(node) {
      const cluster = world.disk(node)?.cluster;
      if (cluster !== undefined && !isSeparate.has(cluster))
        isSeparate.set(cluster, askedToBootstrap.has(node));
    },
    onStop: (node) => logged.delete(node),
  });
}
