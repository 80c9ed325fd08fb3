// Properties: acknowledged-is-durable, read-index-sound, reads-return-the-state.
import type { Replicated } from '../../../../../core/controller/index.ts';
import type { RaftRequest, RaftResponse, Refusal } from '../../../../../core/raft/index.ts';
import type { Member, MemberState } from '../../../cluster.ts';
import {
  describeEntry,
  entryOf,
  holdsForMajority,
  lastIndexOf,
  latestConfiguration,
  memberOf,
  votersIn,
} from '../../../tracking/log-reading.ts';
import { agrees } from '../replicas/reference-state-machine.ts';
import { SafetyChecker } from '../safety-checker.ts';
import { AcknowledgedWrites } from './acknowledged-writes.ts';
import { Refusals } from './refusals.ts';
import type { Attempt } from './refusals.ts';
import { committedIndexOf, isChangeInForce, isEntryFor } from './request-entries.ts';

/** A client request that a member has received and not yet responded to. */
interface PendingRequest {
  readonly node: number;
  readonly id: number;
  readonly body: RaftRequest<Replicated>;
  /** The highest commit index of any member at the time of the request's arrival. */
  readonly floor: number;
  /**
   * The index and term of the entry that the member, or its leader, has appended for the request. It is set once
   * that step's saves are durable.
   */
  attempt: Attempt | undefined;
  /** The number of copies that have reached a leader, if the member has forwarded the request. */
  deliveries: number;
}

type Response = RaftResponse<Replicated>;

/**
 * Checks the guarantees of responses to clients:
 *
 * - acknowledged-is-durable: an acknowledged request is committed at the index in its response, with that result.
 * - read-index-sound: a read reflects everything that was committed when it arrived.
 * - reads-return-the-state: it returns the key's value at the index in its response.
 *
 * No fault exempts a response. If a faulty clock has made a read by lease stale, the violation says so.
 */
export class ClientGuarantees extends SafetyChecker {
  readonly refusals = new Refusals(this.safety);
  readonly writes = new AcknowledgedWrites(this.safety);
  /** By id, oldest first. */
  private readonly pending = new Map<number, PendingRequest>();
  /**
   * By node: the responses that it has sent in the middle of a step, before a further save. They are checked
   * once the step completes and its new state is visible.
   */
  private readonly deferred = this.images.map((): [PendingRequest, Response][] => []);
  /** The request that has arrived last. A follower forwards it in the same step. */
  private latest: PendingRequest | undefined;
  /** The client's request for each forwarded copy. */
  private readonly forwarded = new WeakMap<RaftRequest<Replicated>, PendingRequest>();
  /**
   * By node: the last request that it refused while the monitor knew of no log entry for it. Such an entry
   * may still appear, because the step that appended it may not have completed yet.
   */
  private readonly lastRefused: ((PendingRequest & { readonly reason: Refusal }) | undefined)[] = [];

  onRequest(node: number, id: number, body: RaftRequest<Replicated>): void {
    this.latest = { node, id, body, floor: this.committed.last, attempt: undefined, deliveries: 0 };
    this.pending.set(id, this.latest);
  }

  /** Returns the highest commit index at the arrival of the oldest pending request, or Infinity if there is none. */
  oldestFloor(): number {
    return this.pending.values().next().value?.floor ?? Infinity;
  }

  /** Records that a follower forwards the request that it has just received. */
  onForward(copy: RaftRequest<Replicated>): void {
    if (this.latest !== undefined) this.forwarded.set(copy, this.latest);
  }

  /** Counts a delivery. If the network duplicates a request, it is unknown to which copy a refusal refers. */
  onForwardDelivered(copy: RaftRequest<Replicated>): void {
    const request = this.forwarded.get(copy);
    if (request === undefined) return;
    request.deliveries += 1;
    request.attempt = undefined;
  }

  /** Records the entry that a leader has appended for a forwarded request, which its follower must not refuse. */
  onForwardedAppend(copy: RaftRequest<Replicated>, before: MemberState, after: MemberState): void {
    const request = this.forwarded.get(copy);
    if (request?.deliveries === 1) request.attempt = attemptOf(copy, before, after);
  }

  /** Forgets the pending requests of a node that has stopped. */
  onStop(node: number): void {
    for (const request of this.pending.values()) if (request.node === node) this.pending.delete(request.id);
    this.deferred[node] = [];
    this.lastRefused[node] = undefined;
  }

  /** Records the entry that a member has appended for a client's request, once that step's saves are durable. */
  onAppend(node: number, id: number, before: MemberState, after: MemberState): void {
    const request = this.pending.get(id);
    if (request !== undefined) request.attempt = attemptOf(request.body, before, after);
    const refused = this.lastRefused[node];
    const attempt = refused?.id === id && attemptOf(refused.body, before, after);
    if (attempt) this.refusals.onRefusal(node, refused.reason, attempt);
  }

  /** Checks the responses that a node sent in the middle of the step that has now completed. */
  onRelease(node: number): void {
    const deferred = this.deferred[node];
    if (deferred === undefined || deferred.length === 0) return;
    for (const [request, response] of deferred.splice(0)) this.checkResponse(request, response);
  }

  onResponse(node: number, id: number, response: Response): void {
    const request = this.pending.get(id);
    if (request?.node !== node) return;
    this.pending.delete(id);
    if (response.kind === 'refused') return this.onRefusal(request, response.reason);
    if (committedIndexOf(response) <= this.committed.last) return this.checkResponse(request, response);
    this.checkOnMajority(request, committedIndexOf(response));
    this.deferred[node]?.push([request, response]);
  }

  private onRefusal(request: PendingRequest, reason: Refusal): void {
    const { node, body, attempt } = request;
    // A leader that cannot confirm its index refuses the read, where a wrong one would serve it.
    if (body.kind === 'read') this.exercised['read-index-sound'].add();
    if (body.kind === 'read' || body.kind === 'transfer') return;
    this.refusals.onRefusal(node, reason, attempt);
    if (attempt === undefined) this.lastRefused[node] = { ...request, reason };
  }

  /**
   * Checks that an entry that a member acknowledges to a client in the middle of a step is already on a
   * majority of the disks. Either the configuration before the step or one that the step has saved may
   * provide the majority.
   */
  private checkOnMajority({ node, body }: PendingRequest, index: number): void {
    const holdsIt = ({ id, incarnation }: Member): boolean => {
      const image = this.images[id];
      if (image?.incarnation !== incarnation) return false;
      // An entry that the step has already compacted is in the snapshot, which is checked against the committed log.
      return index <= image.log.baseIndex || isEntryFor(body, entryOf(image.log, index));
    };
    const members = this.safety.stateOf(node)?.configuration.members ?? [];
    const image = this.images[node];
    if (holdsForMajority(members, holdsIt)) return;
    if (image !== undefined && holdsForMajority(latestConfiguration(image).members, holdsIt)) return;
    this.exercised['acknowledged-is-durable'].add();
    this.violate('acknowledged-is-durable', node, {
      message: `${this.name(node)} acknowledges a ${body.kind} at ${index} that is not durable.`,
      expected: `its entry on the disks of a majority of ${this.setOf(members)}`,
      seen: `on ${votersIn(members, holdsIt)}`,
    });
  }

  private checkResponse(request: PendingRequest, response: Response): void {
    if (response.kind === 'transferred' || response.kind === 'refused') return;
    if (response.kind === 'answer') return this.checkRead(request, response);
    this.exercised['acknowledged-is-durable'].add();
    if (response.kind === 'result') this.checkWrite(request, response);
    else if (response.kind === 'changed') this.checkChange(request, response.index);
    else if (this.committed.at(response.session)?.kind !== 'open-session')
      this.reportUncommitted(request.node, response.session, 'a new session', 'an open-session entry');
  }

  private checkRead(
    { node, body, floor }: PendingRequest,
    { index, answer }: Response & { kind: 'answer' },
  ): void {
    this.exercised['read-index-sound'].add();
    if (index < floor)
      this.violate('read-index-sound', node, {
        message: `${this.name(node)} serves a read from an older state than was committed when the read arrived.${this.safety.trust.hint}`,
        expected: `an index of at least ${floor}`,
        seen: `index ${index}`,
      });
    const store = this.safety.reference.at(index)?.machine.store;
    if (body.kind !== 'read' || store === undefined) return;
    const expected = store[body.query.key] ?? null;
    this.exercised['reads-return-the-state'].add();
    if (answer === expected) return;
    this.violate('reads-return-the-state', node, {
      message: `${this.name(node)} serves a read of key ${body.query.key} with a value that the key does not have at ${index}.`,
      expected: `${expected}`,
      seen: `${answer}`,
    });
  }

  private checkWrite({ node, body }: PendingRequest, { index, result }: Response & { kind: 'result' }): void {
    if (body.kind !== 'command' || !isEntryFor(body, this.committed.at(index)))
      return this.reportUncommitted(node, index, 'a write', 'the same command');
    this.writes.record(body, index);
    const expected = this.safety.reference.at(index)?.result;
    if (agrees(expected, result)) return;
    this.violate('acknowledged-is-durable', node, {
      message: `${this.name(node)} acknowledges the write at ${index} with the wrong result.`,
      expected: expected === undefined ? 'no result' : JSON.stringify(expected),
      seen: JSON.stringify(result),
    });
  }

  private checkChange({ node, body }: PendingRequest, index: number): void {
    if (index > this.committed.last)
      return this.reportUncommitted(node, index, 'a membership change', 'a configuration');
    const configuration = this.committed.configurationAt(index);
    if (configuration === undefined || body.kind !== 'change') return;
    const { change } = body;
    if (isChangeInForce(change, memberOf(configuration, change.id))) return;
    this.violate('acknowledged-is-durable', node, {
      message: `${this.name(node)} acknowledges a membership change that is not in force at ${index}.`,
      expected: `${change.kind} of ${this.name(change.id)}`,
      seen: this.setOf(configuration.members),
    });
  }

  private reportUncommitted(node: number, index: number, what: string, expected: string): void {
    const { last } = this.committed;
    this.violate('acknowledged-is-durable', node, {
      message: `${this.name(node)} acknowledges ${what} at ${index} that is not committed there.`,
      expected: `${expected} at ${index} of the committed log`,
      seen:
        index > last ? `a committed log up to ${last}` : describeEntry(this.committed.at(index), this.safety),
    });
  }
}

/** Returns the first entry that a step has appended, if that is for this request. */
function attemptOf(
  request: RaftRequest<Replicated>,
  before: MemberState,
  after: MemberState,
): Attempt | undefined {
  const index = lastIndexOf(before.durable.log) + 1;
  return isEntryFor(request, entryOf(after.durable.log, index))
    ? { index, term: after.durable.term }
    : undefined;
}
