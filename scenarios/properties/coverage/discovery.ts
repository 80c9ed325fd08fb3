import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Reporter } from '../cluster.ts';
import { sometimes } from './coverage.ts';

const CONTESTED = sometimes(
  'founding-contested',
  'Two nodes propose to bootstrap a cluster before one exists.',
  ['S0.5'],
);
const RIVAL = sometimes('rival-cluster-met', 'A member meets a node of another cluster.', ['S0.5']);
const REFUTED = sometimes(
  'suspicion-refuted',
  'A node that another considers suspect or dead refutes this.',
  ['S0.1'],
);
const EVICTED = sometimes('member-evicted', 'A leader removes a member that has been silent for too long.', [
  'S0.4',
]);
const WARNED = sometimes(
  'leaderless-warning-over',
  'A controller that has warned of having no leader finds one without a restart.',
  ['S4.5'],
);
const PREFERRED = sometimes(
  'handed-to-preferred',
  'A leader transfers leadership to a preferred controller.',
  ['S0.8'],
);

/** Returns the family of coverage properties for how controllers find and lose each other. */
export function discoveryCoverage(): ClusterFamily {
  return {
    name: 'gathering-seen',
    properties: [CONTESTED, RIVAL, REFUTED, EVICTED, WARNED, PREFERRED],
    monitor: (_view, report) => new DiscoveryCoverage(report),
  };
}

type GossipNote = Extract<ClusterTypes['Note'], { readonly kind: 'gossip' }>;

/**
 * Counts contested bootstraps, refuted suspicions, evictions and other rare events of the controller layer.
 */
class DiscoveryCoverage implements ClusterMonitor {
  readonly sendsOf = ['founding-prepare'];
  private readonly report: Reporter;
  /** The node that last proposed a bootstrap, or -1. */
  private proposer = -1;
  private isBootstrapped = false;
  /** By observer and node: whether the observer lists the node as suspect or dead. */
  private readonly suspected: boolean[][] = [];

  constructor(report: Reporter) {
    this.report = report;
  }

  onSend(from: number): void {
    if (this.isBootstrapped || from === this.proposer) return;
    if (this.proposer >= 0) this.report.exercise(CONTESTED.id);
    this.proposer = from;
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    const { kind } = note;
    if (kind === 'gossip') this.onGossip(node, note.node, note.standing);
    else if (kind === 'founding-chosen') this.isBootstrapped = true;
    else if (kind === 'rival-cluster') this.report.exercise(RIVAL.id);
    else if (kind === 'evicted') this.report.exercise(EVICTED.id);
    else if (kind === 'preferred-handover') this.report.exercise(PREFERRED.id);
    else if (kind === 'leaderless-ended' && note.episode.level !== 'none') this.report.exercise(WARNED.id);
  }

  /** Forgets the suspicions of a node that has stopped. */
  onStop(node: number): void {
    this.suspected[node] = [];
  }

  private onGossip(node: number, about: number, standing: GossipNote['standing']): void {
    const held = (this.suspected[node] ??= []);
    if (held[about] === true && standing === 'alive') this.report.exercise(REFUTED.id);
    held[about] = standing === 'suspect' || standing === 'dead';
  }
}
