import type { ControllerState } from '../../../core/controller/index.ts';
import type { Input } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Configuration, Reporter, View } from '../cluster.ts';
import { grantingNode } from '../tracking/granted-vote.ts';
import { describeMembers, lastIndexOf, majorityOf } from '../tracking/log-reading.ts';
import { declared } from '../declaration.ts';

/** The property that {@link quorums} checks. */
const QUORUMS = declared({ tier: 'lemma', subject: 'several' }, [
  {
    id: 'gossip-decides-nothing',
    sentence:
      "An election and a commit need a majority of the configuration's voters, and a bootstrap needs `bootstrapExpect` nodes, however many controllers gossip and discovery know.",
    requirements: ['S0.7'],
    kind: 'always',
  },
]);

/**
 * Returns the family with the property that quorums come from the configuration, or from the settings during
 * a bootstrap, and never from gossip (requirement S0.7).
 */
export function quorums(): ClusterFamily {
  return {
    name: 'deciding',
    properties: QUORUMS,
    monitor: (view, report) => new QuorumMonitor(view, report),
  };
}

/** Recounts the votes, acknowledgements or promises behind each election, commit and bootstrap decision. */
class QuorumMonitor implements ClusterMonitor {
  readonly stepsOf = ['decisions'];
  private readonly view: View;
  private readonly report: Reporter;

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  onStep(
    node: number,
    earlier: ClusterTypes['State'] | undefined,
    later: ClusterTypes['State'],
    input: Input<ClusterTypes> | null,
  ): void {
    const before = asController(earlier);
    const after = asController(later);
    if (before === undefined || after === undefined) return;
    const { role, commit } = after.raft;
    if (role.kind === 'leader') {
      if (before.raft.role.kind !== 'leader') this.checkElection(node, before, after, input);
      else if (commit > before.raft.commit) this.checkCommit(node, before, after);
    }
    this.checkBootstrap(node, before, after, input);
  }

  private checkElection(
    node: number,
    before: ControllerState,
    after: ControllerState,
    input: Input<ClusterTypes> | null,
  ): void {
    const { role } = before.raft;
    const granted = role.kind === 'candidate' ? role.granted : [];
    const last = grantingNode(input, 'vote', after.raft.durable.term);
    const supports = (id: number): boolean => id === node || id === last || granted.includes(id);
    this.checkMajority(node, 'leads', before.raft.configuration, supports);
  }

  private checkCommit(node: number, before: ControllerState, after: ControllerState): void {
    const { role, commit, durable } = after.raft;
    if (role.kind !== 'leader') return;
    const { progress } = role;
    const own = lastIndexOf(durable.log);
    const supports = (id: number): boolean => (id === node ? own : (progress[id]?.match ?? 0)) >= commit;
    // A step that commits and then appends a configuration has counted by the previous configuration.
    const { configuration } = after.raft;
    const counted = configuration.index > commit ? before.raft.configuration : configuration;
    const either = hasMajority(configuration, supports) ? configuration : counted;
    this.checkMajority(node, `commits up to ${commit}`, either, supports);
  }

  private checkMajority(
    node: number,
    what: string,
    configuration: Configuration,
    supports: (id: number) => boolean,
  ): void {
    this.report.exercise('gossip-decides-nothing');
    if (hasMajority(configuration, supports)) return;
    const supporters = configuration.members.filter(
      ({ id, suffrage }) => suffrage === 'voter' && supports(id),
    );
    this.report.violate('gossip-decides-nothing', {
      node,
      message: `${this.view.name(node)} ${what} without a majority of the voters of its configuration.`,
      expected: `${majorityOf(configuration.members)} of {${describeMembers(configuration.members, this.view)}}`,
      seen: `only {${describeMembers(supporters, this.view)}}`,
      protects: 'one-leader-per-term',
    });
  }

  /**
   * Checks that a proposer has a quorum of promises before it proposes, and a quorum of acceptances before it
   * decides.
   */
  private checkBootstrap(
    node: number,
    { membership: { bootstrap: before } }: ControllerState,
    after: ControllerState,
    input: Input<ClusterTypes> | null,
  ): void {
    const { bootstrap } = after.membership;
    if (bootstrap === before) return;
    const expect = after.fixed.settings.discovery.bootstrapExpect;
    const { attempt } = bootstrap;
    if (attempt !== null && attempt.proposal !== null && attempt.proposal !== before.attempt?.proposal) {
      this.report.exercise('gossip-decides-nothing');
      this.checkQuorumSize(node, 'proposes an initial configuration', expect, attempt.promised.length);
    }
    if (bootstrap.durable.decided === null || before.durable.decided !== null || before.attempt === null)
      return;
    // Check only a decision that the node reached by counting acceptances, not one that it learned from
    // another node.
    if (input?.kind !== 'receive' || input.message.kind !== 'founding-accepted') return;
    this.report.exercise('gossip-decides-nothing');
    this.checkQuorumSize(
      node,
      'decides on an initial configuration',
      expect,
      before.attempt.accepted.length + 1,
    );
  }

  private checkQuorumSize(node: number, what: string, expect: number, count: number): void {
    if (count >= expect) return;
    this.violate(
      node,
      `${this.view.name(node)} ${what} with fewer nodes than its settings expect.`,
      `${expect}`,
      `${count}`,
    );
  }

  private violate(node: number, message: string, expected: string, seen: string): void {
    this.report.violate('gossip-decides-nothing', { node, message, expected, seen });
  }
}

function hasMajority({ members }: Configuration, supports: (id: number) => boolean): boolean {
  let held = 0;
  for (const { id, suffrage } of members) if (suffrage === 'voter' && supports(id)) held += 1;
  return held >= majorityOf(members);
}
