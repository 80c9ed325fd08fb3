import { compareBallots } from '../../../core/controller/index.ts';
import type { InitialConfiguration } from '../../../core/controller/index.ts';
import type { Disk } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { Checker, familyOf } from '../checker.ts';
import type { NodeDisk, Payload } from '../cluster.ts';
import { always, declared } from '../declaration.ts';
import {
  BootstrapHistory,
  OperatorBootstraps,
  bootstrapStateOf,
  isSameInitialConfiguration,
} from '../tracking/bootstrap-history.ts';
import type { Ballot, BallotRecord } from '../tracking/bootstrap-history.ts';

const BOOTSTRAP_AGREEMENT = declared({ tier: 'lemma', subject: 'discovery' }, [
  always(
    'founding-agrees',
    'Bootstrap follows Paxos. Promises and acceptances are durable before they are sent, and their ballots never decrease. A proposal needs the promises of `bootstrapExpect` disks, and repeats the value that they report with the highest ballot. An initial configuration is decided when `bootstrapExpect` disks accept it in one ballot, or when an operator asks its only member to bootstrap it. No other one is accepted in a later ballot, unless that ballot has the promises of as many disks that did not accept the decided one.',
    ['S0.5', 'S0.7', 'S2.8'],
  ),
]);

/**
 * Checks founding-agrees: every change of a disk's bootstrap state, and every promise or acceptance that is sent, keeps
 * the rules of Paxos with a quorum of `bootstrapExpect`, however many nodes gossip knows. No fault exempts it, but a
 * cluster that an operator has requested, or that predates the run, needs no quorum.
 */
class BootstrapAgreement extends Checker {
  readonly sendsOf = ['founding-promise', 'founding-accepted'];
  private readonly quorum = this.controller.bootstrapExpect;
  private readonly history = new BootstrapHistory(this.quorum);
  private readonly byOperators = this.use(new OperatorBootstraps());
  /** The ids of the clusters that existed on the nodes' disks at the start of the run. */
  private readonly prepared = new Set<number>();
  /** The first ballot in which a quorum has accepted a proposal, with that proposal. */
  private chosen: { readonly record: BallotRecord; readonly proposal: InitialConfiguration } | null = null;

  onStart(node: number, disk: Disk<ClusterTypes>): void {
    if (this.view.starts(node) > 1 || disk.kind !== 'durable') return;
    const configuration = bootstrapStateOf(disk.durable)?.decided ?? null;
    if (configuration !== null) this.prepared.add(configuration.cluster);
  }

  onDurable(node: number, before: NodeDisk | undefined, after: NodeDisk): void {
    const [was, is] = [bootstrapStateOf(before), bootstrapStateOf(after)];
    if (is === null || is === was || !('membership' in after)) return;
    this.report.exercise('founding-agrees');
    const promised = was?.promised ?? is.promised;
    this.checkBallot(node, 'withdraws a bootstrap promise', promised, is.promised);
    const record = this.history.record(after.membership.joining.incarnation, was, is);
    if (record !== null && is.accepted !== null) {
      this.checkBallot(
        node,
        'accepts a bootstrap proposal in a ballot below its promise',
        promised,
        record.ballot,
      );
      this.checkAcceptance(node, is.accepted.charter, record);
    }
    if (is.decided !== null && (was?.decided ?? null) === null) this.checkDecision(node, is.decided);
  }

  onSend(node: number, _to: number, payload: Payload): void {
    if (payload.kind !== 'founding-promise' && payload.kind !== 'founding-accepted') return;
    const held = bootstrapStateOf(this.view.durable(node));
    const isPromise = payload.kind === 'founding-promise';
    const deed = `sends a bootstrap ${isPromise ? 'promise' : 'acceptance'} that is not on its disk`;
    this.checkBallot(node, deed, payload.ballot, isPromise ? held?.promised : held?.accepted?.ballot);
  }

  private checkBallot(node: number, deed: string, least: Ballot, seen: Ballot | undefined): void {
    if (seen !== undefined && compareBallots(seen, least) >= 0) return;
    const format = (ballot: Ballot | undefined): string =>
      ballot === undefined || ballot.node < 0
        ? 'no ballot'
        : `ballot ${ballot.round} of ${this.name(ballot.node)}`;
    this.blame('founding-agrees', node, deed, { expected: format(least), seen: format(seen) });
  }

  /** Checks that an accepted proposal is the only one in its ballot, is allowed by the promises, and contradicts no chosen one. */
  private checkAcceptance(node: number, accepted: InitialConfiguration, record: BallotRecord): void {
    const { ballot, proposal: first, disks, promises } = record;
    const seen = this.format(accepted);
    const checkEquals = (other: InitialConfiguration | null, deed: string): void => {
      if (other === null || isSameInitialConfiguration(other, accepted)) return;
      this.blame('founding-agrees', node, deed, { expected: this.format(other), seen });
    };
    checkEquals(first, 'accepts a second initial configuration in one ballot');
    if (disks.size === 1 && !this.history.isProposable(record)) {
      const deed = 'accepts an initial configuration that the promises in its ballot do not allow';
      const expected = `${this.quorum} promises, and the initial configuration that they report in the highest ballot, if any`;
      this.blame('founding-agrees', node, deed, { expected, seen: `${promises.size} promises, and ${seen}` });
    }
    if (disks.size >= this.quorum) this.chosen ??= { record, proposal: accepted };
    const { chosen } = this;
    if (chosen === null || compareBallots(ballot, chosen.record.ballot) <= 0) return;
    if (!this.history.hasDisjointQuorum(record, chosen.record.disks))
      checkEquals(chosen.proposal, 'accepts an initial configuration other than the chosen one');
  }

  private checkDecision(node: number, decided: InitialConfiguration): void {
    if (this.prepared.has(decided.cluster) || this.byOperators.isRequested(node, decided)) return;
    if (this.quorum > 0 && this.history.isChosen(decided)) return;
    const deed =
      'considers an initial configuration chosen that no quorum has accepted and no operator has requested';
    const quorum = this.quorum === 0 ? '' : `${this.quorum} disks that hold it in one ballot, or `;
    const detail = {
      expected: `${quorum}an init that bootstraps it`,
      seen: `neither, for ${this.format(decided)}`,
    };
    this.blame('founding-agrees', node, deed, detail);
  }

  private format({ cluster, founders }: InitialConfiguration): string {
    return `cluster ${cluster} of ${founders.map(({ node }) => this.name(node)).join(', ')}`;
  }
}

/** The property that a bootstrap follows single-decree Paxos, as the disks show (requirement S0.5). */
export const bootstrapAgreement = familyOf('agreeing', BOOTSTRAP_AGREEMENT, BootstrapAgreement);
