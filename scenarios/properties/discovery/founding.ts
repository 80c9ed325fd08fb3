import { compareBallots } from '../../../core/controller/index.ts';
import type { InitialConfiguration } from '../../../core/controller/index.ts';
import type { Disk, PropertyInfo } from '../../../sim/index.ts';
import type { AboveRaft } from '../../raft-cluster/system.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Payload, Reporter, View } from '../cluster.ts';
import {
  OperatorBootstraps,
  BootstrapHistory,
  bootstrapStateOf,
  isSameInitialConfiguration,
} from '../founding-record.ts';
import type { Ballot, BallotRecord } from '../founding-record.ts';

/** What {@link founding} checks. */
const AGREES: readonly PropertyInfo[] = [
  {
    id: 'founding-agrees',
    sentence:
      'Bootstrap follows Paxos. Promises and acceptances are durable before they are sent, and never fall behind. A proposal has the promises of bootstrapExpect disks, and proposes what they report in the highest ballot. An initial configuration (charter) is decided when bootstrapExpect disks hold it in one ballot, or when an operator has asked its only member to bootstrap it; no other charter is accepted in a later ballot, unless as many disks have promised that ballot and none of them holds the decided charter.',
    requirements: ['S0.5', 'S2.8'],
    kind: 'always',
  },
];

/** Whether a founding is single-decree Paxos, as its disks show (S0.5). */
export function founding(controller: AboveRaft): ClusterFamily {
  return {
    name: 'agreeing',
    properties: AGREES,
    monitor: (view, report) => new Agreeing(controller.bootstrapExpect, view, report),
  };
}

class Agreeing implements ClusterMonitor {
  readonly sendsOf = ['founding-promise', 'founding-accepted'];
  private readonly expect: number;
  private readonly view: View;
  private readonly report: Reporter;
  private readonly record: BootstrapHistory;
  private readonly asked = new OperatorBootstraps();
  readonly parts = [this.asked];
  /** Clusters that were there before the run, on prepared disks. */
  private readonly prepared = new Set<number>();
  /** The first charter that a quorum held in one ballot. */
  private chosen: {
    readonly ballot: Ballot;
    readonly charter: InitialConfiguration;
    readonly disks: ReadonlySet<number>;
  } | null = null;

  constructor(expect: number, view: View, report: Reporter) {
    this.expect = expect;
    this.view = view;
    this.report = report;
    this.record = new BootstrapHistory(expect);
  }

  onStart(node: number, disk: Disk<ClusterTypes>): void {
    if (this.view.starts(node) > 1 || disk.kind !== 'durable') return;
    const charter = bootstrapStateOf(disk.durable)?.decided ?? null;
    if (charter !== null) this.prepared.add(charter.cluster);
  }

  onDurable(node: number, before: ClusterTypes['Durable'] | undefined, after: ClusterTypes['Durable']): void {
    if (!('membership' in after)) return;
    const now = bootstrapStateOf(after);
    const was = bootstrapStateOf(before);
    if (now === null || now === was) return;
    this.report.exercise('founding-agrees');
    if (was !== null && compareBallots(now.promised, was.promised) < 0) {
      this.violate(node, 'It withdraws a promise.', told(was.promised), told(now.promised));
    }
    const record = this.record.record(after.membership.joining.incarnation, was, now);
    if (record !== null && now.accepted !== null) {
      const { ballot, charter } = now.accepted;
      if (compareBallots(ballot, was?.promised ?? now.promised) < 0) {
        this.violate(node, 'It accepts in a ballot below its promise.', told(now.promised), told(ballot));
      }
      this.accepts(node, charter, record);
    }
    if (now.decided !== null && (was?.decided ?? null) === null) this.decides(node, now.decided);
  }

  onSend(from: number, _to: number, payload: Payload): void {
    if (payload.kind !== 'founding-promise' && payload.kind !== 'founding-accepted') return;
    const held = bootstrapStateOf(this.view.durable(from));
    const { ballot } = payload;
    const vouched = payload.kind === 'founding-promise' ? held?.promised : held?.accepted?.ballot;
    const kept = vouched !== undefined && compareBallots(vouched, ballot) >= 0;
    if (kept) return;
    this.violate(from, `It sends a ${payload.kind} that its disk does not hold.`, told(ballot), 'less');
  }

  private accepts(node: number, charter: InitialConfiguration, record: BallotRecord): void {
    const { ballot, proposal: first, disks } = record;
    if (first !== null && !isSameInitialConfiguration(first, charter)) {
      this.violate(node, 'Two charters are proposed in one ballot.', words(first), words(charter));
    }
    if (disks.size === 1 && !this.record.isProposable(record)) {
      this.violate(
        node,
        'It accepts a charter that the promises in its ballot do not allow.',
        `${String(this.expect)} promises, and the charter that they report in the highest ballot, if any`,
        `${String(record.promises.size)} promises, and ${words(charter)}`,
      );
    }
    const { chosen } = this;
    if (chosen === null) {
      if (disks.size >= this.expect) this.chosen = { ballot, charter, disks };
    } else if (
      compareBallots(ballot, chosen.ballot) > 0 &&
      !isSameInitialConfiguration(chosen.charter, charter) &&
      !this.record.hasDisjointQuorum(record, chosen.disks)
    ) {
      this.violate(
        node,
        'It accepts another charter than the chosen one.',
        words(chosen.charter),
        words(charter),
      );
    }
  }

  /** An operator's charter, and one from before the run, need no quorum. */
  private decides(node: number, charter: InitialConfiguration): void {
    if (this.prepared.has(charter.cluster) || this.asked.isRequested(node, charter)) return;
    if (this.expect > 0 && this.record.isChosen(charter)) return;
    this.violate(
      node,
      'It considers a charter chosen that no quorum has accepted and no operator has requested.',
      this.expect === 0
        ? 'an init that bootstraps it'
        : `${this.expect} disks that hold ${words(charter)} in one ballot, or an init that bootstraps it`,
      `neither, for ${words(charter)}`,
    );
  }

  private violate(node: number, message: string, expected: string, seen: string): void {
    this.report.violate('founding-agrees', { node, message, expected, seen });
  }
}

function words({ cluster, founders }: InitialConfiguration): string {
  return `cluster ${cluster} of nodes ${founders.map(({ node }) => node).join(' ')}`;
}

function told({ round, node }: Ballot): string {
  return `ballot ${round} of node ${node}`;
}
