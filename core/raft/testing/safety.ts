import type { NodeId } from '../../process/process.ts';
import { entryAt, lastIndex, termAt } from '../state/log-view.ts';
import { holdsLease, isVoter } from '../state/observers.ts';
import { assert } from '../types/invariant.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { Entry, Term } from '../types/log.ts';
import { NO_VOTE } from '../types/sentinels.ts';
import type { State, TestCluster } from './test-cluster.ts';
import type { WordList } from './test-machine.ts';

/**
 * Checks the safety properties of the paper's figure 3, and a few stricter ones, against every state that a
 * test cluster goes through. An entry is the same object on all nodes, so entries are compared by identity.
 */
export class SafetyChecker {
  /** Counts the events that were checked, so that a test can assert that each property was exercised. */
  readonly exercised = { elections: 0, commits: 0, installs: 0, leases: 0, reads: 0 };
  private readonly cluster: TestCluster;
  private readonly leaderOf = new Map<Term, NodeId>();
  private readonly committed = new Map<LogIndex, Entry<WordList>>();
  private readonly contentsAt = new Map<LogIndex, string>();
  private readonly seen: (State | null)[];
  /** The highest log index whose result has been returned to a client. */
  private acknowledged: LogIndex = 0;
  private readonly readsFrom = new Map<number, LogIndex>();
  private checkedResponses = 0;

  constructor(cluster: TestCluster) {
    this.cluster = cluster;
    this.seen = cluster.ids().map(() => null);
  }

  /** Records the start of a read, which must then see every write that was acknowledged before it. */
  recordReadStart(request: number): void {
    this.readsFrom.set(request, this.acknowledged);
  }

  /** Checks all safety properties against the cluster's current state. Call this after every step. */
  check(): void {
    for (const id of this.cluster.ids()) {
      if (!this.cluster.isUp(id)) {
        this.seen[id] = null;
        continue;
      }
      const state = this.cluster.state(id);
      const last = this.seen[id] ?? null;
      // A node that starts with a blank disk is another member, with a history of its own.
      const before = last?.durable.incarnation === state.durable.incarnation ? last : null;
      if (state === before) continue;
      this.checkState(id, state, before);
      this.seen[id] = state;
    }
    this.checkLeases();
    this.checkResponses();
  }

  private checkState(id: NodeId, state: State, before: State | null): void {
    const { durable, role, commit, replica } = state;
    const last = lastIndex(durable.log);
    assert(durable.snapshot.index <= replica.applied, 'snapshot <= applied');
    assert(replica.applied <= commit && commit <= last, 'applied <= commit <= last');
    if (before !== null) {
      assert(durable.term >= before.durable.term, 'the term never falls');
      assert(commit >= before.commit, 'the commit index never falls');
      assert(
        durable.term > before.durable.term ||
          before.durable.vote === NO_VOTE ||
          durable.vote === before.durable.vote,
        'a vote is kept for its term',
      );
    }
    if (role.kind === 'leader') {
      const known = this.leaderOf.get(durable.term);
      assert(known === undefined || known === id, 'one leader per term');
      if (known === undefined) {
        this.leaderOf.set(durable.term, id);
        this.exercised.elections += 1;
        for (const [index, entry] of this.committed) {
          if (entry.term >= durable.term || index <= durable.log.baseIndex) continue;
          assert(
            index <= last && entryAt(durable.log, index) === entry,
            'a leader holds every committed entry',
          );
        }
      }
      this.checkMatch(state);
    }
    if (role.kind === 'candidate' || role.kind === 'pre-candidate') {
      assert(isVoter(state), 'only voters stand');
    }
    const from = Math.max(before?.commit ?? 0, durable.log.baseIndex) + 1;
    for (let index = from; index <= commit; index += 1)
      this.checkCommitted(index, entryAt(durable.log, index));
    if (replica.applied !== before?.replica.applied) {
      const contents = replica.machine.join(' ');
      const other = this.contentsAt.get(replica.applied) ?? contents;
      assert(contents === other, 'equal applied index means equal state');
      assert(new Set(replica.machine).size === replica.machine.length, 'no command is applied twice');
      this.contentsAt.set(replica.applied, contents);
      if (before !== null && durable.snapshot.index > before.replica.applied) this.exercised.installs += 1;
    }
  }

  private checkCommitted(index: LogIndex, entry: Entry<WordList>): void {
    const known = this.committed.get(index);
    assert(known === undefined || known === entry, 'what is committed never changes');
    if (known !== undefined) return;
    this.committed.set(index, entry);
    this.exercised.commits += 1;
  }

  /** Checks that a leader's match index for each peer never exceeds the log on that peer's disk. */
  private checkMatch(state: State): void {
    if (state.role.kind !== 'leader') return;
    const log = state.durable.log;
    state.role.progress.forEach((peer, id) => {
      const disk = this.cluster.disk(id);
      if (peer === undefined || disk.kind !== 'durable') return;
      const theirs = disk.durable;
      if (theirs.term !== state.durable.term || theirs.incarnation !== peer.incarnation) return;
      assert(peer.match < peer.next, 'match < next');
      assert(peer.match <= lastIndex(theirs.log), 'a peer has what it acknowledged');
      const floor = Math.max(log.baseIndex, theirs.log.baseIndex);
      if (peer.match <= floor) return;
      assert(termAt(theirs.log, peer.match) === termAt(log, peer.match), 'and it equals what the leader has');
    });
  }

  private checkLeases(): void {
    let holders = 0;
    for (const id of this.cluster.ids()) {
      if (this.cluster.isUp(id) && holdsLease(this.cluster.state(id), this.cluster.now)) holders += 1;
    }
    assert(holders <= 1, 'no two leases are valid at once');
    this.exercised.leases += holders;
  }

  private checkResponses(): void {
    const responses = [...this.cluster.responses].slice(this.checkedResponses);
    this.checkedResponses += responses.length;
    for (const [request, response] of responses) {
      if (response.kind === 'result') this.acknowledged = Math.max(this.acknowledged, response.index);
      if (response.kind !== 'answer') continue;
      const minIndex = this.readsFrom.get(request) ?? 0;
      assert(response.index >= minIndex, 'a read sees every write acknowledged before it began');
      this.exercised.reads += 1;
    }
  }
}
