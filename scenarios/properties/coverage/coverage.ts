import type { Fault } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Configuration, Payload, Reporter, View } from '../cluster.ts';
import { sometimes } from '../declaration.ts';
import type { DeclaredProperty } from '../declaration.ts';
import { memberOf } from '../tracking/log-reading.ts';

/**
 * The general situations that a campaign should reach. If one never occurs, the code that handles it is
 * untested.
 */
export const COVERAGE: readonly DeclaredProperty[] = [
  sometimes('leader-changed', 'Two consecutive terms have different leaders.', ['C4', 'S0.7']),
  sometimes('leader-fell', 'A leader goes down or steps down.', ['C3', 'C4']),
  sometimes('election-contested', 'Two nodes are candidates in the same term.', ['S0.7']),
  sometimes('candidacy-repeated', 'An election has no winner, and its candidate starts another.', ['S0.7']),
  sometimes('partition-healed', 'A partition, isolation or cut ends.', ['C3']),
  sometimes('log-truncated', 'A follower removes conflicting entries from its log.', ['S0.7']),
  sometimes('log-compacted', 'A member takes a snapshot and compacts its log.', ['S0.7']),
  sometimes('snapshot-installed', 'A member installs a snapshot from the leader.', ['S0.7']),
  sometimes('configuration-changed', 'A membership change is committed.', ['S0.3']),
  sometimes('configuration-rolled-back', 'An uncommitted configuration is truncated.', ['S0.3']),
  sometimes('learner-promoted', 'A learner becomes a voter.', ['S0.3']),
  sometimes('member-removed', 'A member learns of its removal.', ['S0.3']),
  sometimes('transfer-done', 'A leadership transfer succeeds.', ['S0.7']),
  sometimes('transfer-failed', 'A leadership transfer fails, and the response says so.', ['S0.7']),
  sometimes('read-by-lease', 'A leader serves a read at once, by its lease.', ['S3.3']),
  sometimes('read-by-index', 'A leader serves a read after a round of heartbeats.', ['S3.3']),
  sometimes(
    'command-retried',
    'A leader receives a command that a leader has received before, or one older than the latest of its session.',
    ['S3.3'],
  ),
  sometimes('outcome-unknown', 'A leader that steps down leaves the outcome of a proposal unknown.', [
    'S3.3',
  ]),
  sometimes('restarted-with-disk', 'A member restarts with its disk.', ['S0.7']),
  sometimes('restarted-blank', 'A member restarts with a blank disk.', ['S0.7']),
];

/**
 * Returns the family of general coverage properties, each of which should be reached at least once in a
 * campaign.
 */
export function coverage(): ClusterFamily {
  return {
    name: 'coverage',
    properties: COVERAGE,
    monitor: (view, report) => new CoverageMonitor(view, report),
  };
}

/** By kind of note: the situation that it shows by itself. */
const NOTED: ReadonlyMap<string, string> = new Map([
  ['leadership-lost', 'leader-fell'],
  ['truncated', 'log-truncated'],
  ['compacted', 'log-compacted'],
  ['snapshot-installed', 'snapshot-installed'],
  ['removed', 'member-removed'],
]);

/**
 * Counts the general coverage properties. It observes only infrequent events: requests, responses, notes and
 * faults.
 */
class CoverageMonitor implements ClusterMonitor {
  readonly sendsOf = ['forward', 'forward-response'];
  readonly deliversOf = ['forward'];
  /** The id of the request that has arrived last. */
  private lastRequest = 0;
  private readonly view: View;
  private readonly report: Reporter;
  /** The node that last gained leadership, even if it has lost it since, or -1 before the first. */
  private leader = -1;
  /** The last term that had a leader. */
  private lastLedTerm = 0;
  /** By node: whether it leads, according to its own notes. */
  private readonly isLeader: boolean[] = [];
  /** By term: its first candidate. */
  private readonly candidates = new Map<number, number>();
  /** By node: the index of the last configuration that it has logged with `committed: false`. */
  private readonly appendedIndex: number[] = [];
  /** By node: the last committed configuration that it has logged. */
  private readonly committed: (Configuration | undefined)[] = [];
  private readonly hasStarted: boolean[] = [];
  /** By request id: the number of the simulator event in which a pending read arrived. */
  private readonly reads = new Map<number, number>();
  /** By session: the highest sequence number that has reached a leader. */
  private readonly sequences = new Map<number, number>();

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    const situation = NOTED.get(note.kind);
    if (situation !== undefined) this.report.exercise(situation);
    if (note.kind === 'operator-wish') this.onOperation(note);
    else if (note.kind === 'configuration') this.onConfiguration(node, note);
    else if (note.kind === 'leadership-lost') this.isLeader[node] = false;
    else if (note.kind === 'leadership-gained') {
      if (this.leader >= 0 && this.leader !== node) this.report.exercise('leader-changed');
      this.leader = node;
      this.lastLedTerm = note.term;
      this.isLeader[node] = true;
    } else if (note.kind === 'pre-candidate') {
      if (this.candidates.get(note.term - 1) === node && this.lastLedTerm !== note.term - 1)
        this.report.exercise('candidacy-repeated');
    } else if (note.kind === 'candidate') {
      if (this.candidates.getOrInsert(note.term, node) !== node) this.report.exercise('election-contested');
    } else if (note.kind === 'truncated' && (this.appendedIndex[node] ?? 0) >= note.from)
      this.report.exercise('configuration-rolled-back');
  }

  onStart(node: number): void {
    if (!this.view.isMember(node)) return;
    if (this.hasStarted[node] === true) {
      const blank = this.view.durable(node) === undefined;
      this.report.exercise(blank ? 'restarted-blank' : 'restarted-with-disk');
    }
    this.hasStarted[node] = true;
  }

  onStop(node: number): void {
    if (this.isLeader[node] === true) this.report.exercise('leader-fell');
    this.isLeader[node] = false;
    // The stopped node's reads get no response. Dropping the others too is harmless, because new reads follow
    // soon.
    this.reads.clear();
  }

  onFault(fault: Fault, ended: boolean): void {
    if (ended && ['partition', 'isolate', 'cut'].includes(fault.kind))
      this.report.exercise('partition-healed');
  }

  /** Follows a forwarded request at the leader instead of the follower. Its negated tag is unlike any request's id. */
  onSend(from: number, _to: number, payload: Payload): void {
    if (payload.kind === 'forward') this.reads.delete(this.lastRequest);
    else if (payload.kind === 'forward-response')
      this.onRespond(from, -payload.response.tag, payload.response);
  }

  onDeliver(_from: number, to: number, payload: Payload): void {
    if (payload.kind === 'forward') this.onRequest(to, -payload.request.tag, payload.request);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request']): void {
    if (body.kind === 'operation') return;
    this.lastRequest = id;
    if (body.kind === 'read') this.reads.set(id, this.view.events);
    if (body.kind === 'command' && this.isLeader[node] === true) {
      if ((this.sequences.get(body.session) ?? 0) >= body.sequence) this.report.exercise('command-retried');
      else this.sequences.set(body.session, body.sequence);
    }
  }

  onRespond(_node: number, id: number, body: ClusterTypes['Response']): void {
    const arrivedIn = this.reads.get(id);
    this.reads.delete(id);
    if (body.kind === 'answer' && arrivedIn !== undefined) {
      this.report.exercise(arrivedIn === this.view.events ? 'read-by-lease' : 'read-by-index');
    } else if (body.kind === 'transferred') {
      this.report.exercise('transfer-done');
    } else if (body.kind === 'refused') {
      if (body.reason === 'TRANSFER_FAILED') this.report.exercise('transfer-failed');
      if (body.reason === 'UNKNOWN_OUTCOME') this.report.exercise('outcome-unknown');
    }
  }

  /** Counts an operator's transfer. The controller takes Raft's response to it, so `onRespond` never sees that. */
  private onOperation({ wish, outcome }: ClusterTypes['Note'] & { kind: 'operator-wish' }): void {
    if (wish.verb !== 'transfer-leadership') return;
    if (outcome.kind === 'done') {
      if (!outcome.unchanged) this.report.exercise('transfer-done');
    } else if (outcome.refusal.code === 'TRANSFER_FAILED') this.report.exercise('transfer-failed');
  }

  private onConfiguration(node: number, note: ClusterTypes['Note'] & { kind: 'configuration' }): void {
    const { configuration } = note;
    if (!note.committed) {
      this.appendedIndex[node] = configuration.index;
      return;
    }
    const before = this.committed[node];
    this.committed[node] = configuration;
    // An installed snapshot can repeat a configuration that the node already knew.
    // The initial configuration, which has index 1, is no change.
    if (configuration.index > Math.max(1, before?.index ?? 0)) this.report.exercise('configuration-changed');
    for (const { id, suffrage } of configuration.members)
      if (before && suffrage === 'voter' && memberOf(before, id)?.suffrage !== 'voter')
        this.report.exercise('learner-promoted');
  }
}
