import { compareBallots } from '../../../core/controller/index.ts';
import type { InitialConfiguration } from '../../../core/controller/index.ts';
import type { Disk } from '../../../sim/index.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Payload, Reporter, View } from '../cluster.ts';
import {
  OperatorBootstraps,
  BootstrapHistory,
  bootstrapStateOf,
  isSameInitialConfiguration,
} from '../tracking/bootstrap-history.ts';
import type { Ballot, BallotRecord } from '../tracking/bootstrap-history.ts';
import { declared } from '../declaration.ts';

/** The property that {@link bootstrapAgreement} checks. */
const BOOTSTRAP_AGREEMENT = declared({ tier: 'lemma', subject: 'discovery' }, [
  {
    id: 'founding-agrees',
    sentence:
      'Bootstrap follows Paxos. Promises and acceptances are durable before they are sent, and their ballots never decrease. A proposal needs the promises of `bootstrapExpect` disks, and repeats the value that they report with the highest ballot. An initial configuration is decided when `bootstrapExpect` disks accept it in one ballot, or when an operator asks its only member to bootstrap it. No other one is accepted in a later ballot, unless that ballot has the promises of as many disks that did not accept the decided one.',
    requirements: ['S0.5', 'S2.8'],
    kind: 'always',
  },
]);

/**
 * Returns the family with the property that a bootstrap follows single-decree Paxos, as the disks show
 * (requirement S0.5).
 */
export function bootstrapAgreement(controller: ControllerLayerSettings): ClusterFamily {
  return {
    name: 'agreeing',
    properties: BOOTSTRAP_AGREEMENT,
    monitor: (view, report) => new BootstrapAgreementMonitor(controller.bootstrapExpect, view, report),
  };
}

/**
 * Checks every change of a disk's bootstrap state, and every outgoing promise or acceptance, against the
 * rules of Paxos.
 */
class BootstrapAgreementMonitor implements ClusterMonitor {
  readonly sendsOf = ['founding-promise', 'founding-accepted'];
  private readonly quorum: number;
  private readonly view: View;
  private readonly report: Reporter;
  private readonly history: BootstrapHistory;
  private readonly byOperators = new OperatorBootstraps();
  readonly parts = [this.byOperators];
  /**
   * The ids of the clusters that already existed on the nodes' disks at the start of the run, and so needed
   * no bootstrap.
   */
  private readonly prepared = new Set<number>();
  /** The first initial configuration that a quorum accepted in one ballot. */
  private chosen: {
    readonly ballot: Ballot;
    readonly configuration: InitialConfiguration;
    readonly disks: ReadonlySet<number>;
  } | null = null;

  constructor(quorum: number, view: View, report: Reporter) {
    this.quorum = quorum;
    this.view = view;
    this.report = report;
    this.history = new BootstrapHistory(quorum);
  }

  onStart(node: number, disk: Disk<ClusterTypes>): void {
    if (this.view.starts(node) > 1 || disk.kind !== 'durable') return;
    const configuration = bootstrapStateOf(disk.durable)?.decided ?? null;
    if (configuration !== null) this.prepared.add(configuration.cluster);
  }

  onDurable(node: number, before: ClusterTypes['Durable'] | undefined, after: ClusterTypes['Durable']): void {
    if (!('membership' in after)) return;
    const now = bootstrapStateOf(after);
    const was = bootstrapStateOf(before);
    if (now === null || now === was) return;
    this.report.exercise('founding-agrees');
    if (was !== null && compareBallots(now.promised, was.promised) < 0) {
      this.violate(
        node,
        'withdraws a bootstrap promise',
        formatBallot(was.promised, this.view),
        formatBallot(now.promised, this.view),
      );
    }
    const record = this.history.record(after.membership.joining.incarnation, was, now);
    if (record !== null && now.accepted !== null) {
      const { ballot, charter: configuration } = now.accepted;
      if (compareBallots(ballot, was?.promised ?? now.promised) < 0) {
        this.violate(
          node,
          'accepts a bootstrap proposal in a ballot below its promise',
          formatBallot(now.promised, this.view),
          formatBallot(ballot, this.view),
        );
      }
      this.checkAcceptance(node, configuration, record);
    }
    if (now.decided !== null && (was?.decided ?? null) === null) this.checkDecision(node, now.decided);
  }

  onSend(from: number, _to: number, payload: Payload): void {
    if (payload.kind !== 'founding-promise' && payload.kind !== 'founding-accepted') return;
    const held = bootstrapStateOf(this.view.durable(from));
    const { ballot } = payload;
    const onDisk = payload.kind === 'founding-promise' ? held?.promised : held?.accepted?.ballot;
    const isDurable = onDisk !== undefined && compareBallots(onDisk, ballot) >= 0;
    if (isDurable) return;
    this.violate(
      from,
      `sends a bootstrap ${payload.kind === 'founding-promise' ? 'promise' : 'acceptance'} that is not on its disk`,
      formatBallot(ballot, this.view),
      'a lower ballot, or none',
    );
  }

  /**
   * Checks that an accepted proposal is the only one in its ballot, is allowed by the promises, and does not
   * contradict a chosen one.
   */
  private checkAcceptance(node: number, configuration: InitialConfiguration, record: BallotRecord): void {
    const { ballot, proposal: first, disks } = record;
    if (first !== null && !isSameInitialConfiguration(first, configuration)) {
      this.violate(
        node,
        'accepts a second initial configuration in one ballot',
        formatConfiguration(first, this.view),
        formatConfiguration(configuration, this.view),
      );
    }
    if (disks.size === 1 && !this.history.isProposable(record)) {
      this.violate(
        node,
        'accepts an initial configuration that the promises in its ballot do not allow',
        `${String(this.quorum)} promises, and the initial configuration that they report in the highest ballot, if any`,
        `${String(record.promises.size)} promises, and ${formatConfiguration(configuration, this.view)}`,
      );
    }
    const { chosen } = this;
    if (chosen === null) {
      if (disks.size >= this.quorum) this.chosen = { ballot, configuration, disks };
    } else if (
      compareBallots(ballot, chosen.ballot) > 0 &&
      !isSameInitialConfiguration(chosen.configuration, configuration) &&
      !this.history.hasDisjointQuorum(record, chosen.disks)
    ) {
      this.violate(
        node,
        'accepts an initial configuration other than the chosen one',
        formatConfiguration(chosen.configuration, this.view),
        formatConfiguration(configuration, this.view),
      );
    }
  }

  /**
   * Checks that a decided initial configuration was chosen by a quorum. One that an operator requested, or
   * that predates the run, needs none.
   */
  private checkDecision(node: number, configuration: InitialConfiguration): void {
    if (this.prepared.has(configuration.cluster) || this.byOperators.isRequested(node, configuration)) return;
    if (this.quorum > 0 && this.history.isChosen(configuration)) return;
    this.violate(
      node,
      'considers an initial configuration chosen that no quorum has accepted and no operator has requested',
      this.quorum === 0
        ? 'an init that bootstraps it'
        : `${this.quorum} disks that hold ${formatConfiguration(configuration, this.view)} in one ballot, or an init that bootstraps it`,
      `neither, for ${formatConfiguration(configuration, this.view)}`,
    );
  }

  private violate(node: number, what: string, expected: string, seen: string): void {
    const message = `${this.view.name(node)} ${what}.`;
    this.report.violate('founding-agrees', { node, message, expected, seen });
  }
}

function formatConfiguration({ cluster, founders }: InitialConfiguration, view: View): string {
  return `cluster ${cluster} of ${founders.map(({ node }) => view.name(node)).join(', ')}`;
}

function formatBallot({ round, node }: Ballot, view: View): string {
  return node < 0 ? 'no ballot' : `ballot ${round} of ${view.name(node)}`;
}
