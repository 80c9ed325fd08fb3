// Properties: acknowledged-is-durable, read-index-sound, reads-return-the-state.
import type { Replicated } from '../../../../../core/controller/index.ts';
import type { RaftRequest, RaftResponse, Refusal } from '../../../../../core/raft/index.ts';
import { leaseHint } from '../../../tracking/clock-trust.ts';
import type { ClockTrust } from '../../../tracking/clock-trust.ts';
import type { Member, MemberState } from '../../../cluster.ts';
import {
  describeEntry,
  describeMembers,
  entryOf,
  lastIndexOf,
  majorityOf,
  memberOf,
} from '../../../tracking/log-reading.ts';
import type { CommittedLog } from '../commitment/committed-log.ts';
import { latestUpTo } from '../commitment/configurations.ts';
import { AcknowledgedWrites } from './acknowledged-writes.ts';
import { isEntryFor, committedIndexOf, isChangeInForce } from './request-entries.ts';
import { sameResult } from '../replicas/reference-state-machine.ts';
import type { ReferenceStateMachine } from '../replicas/reference-state-machine.ts';
import { Refusals } from './refusals.ts';
import type { Attempt } from './refusals.ts';
import type { SafetyContext } from '../safety-context.ts';

/** A client request that a member has received and not yet responded to. */
interface PendingRequest {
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
export class ClientGuarantees {
  private readonly safety: SafetyContext;
  private readonly committed: CommittedLog;
  private readonly reference: ReferenceStateMachine;
  private readonly trust: ClockTrust;
  private readonly byLease: boolean;
  private readonly pending: Map<number, PendingRequest>[] = [];
  /**
   * By node: the responses that it has sent in the middle of a step, before a further save. They are checked
   * once the step completes and its new state is visible.
   */
  private readonly deferred: { readonly request: PendingRequest; readonly response: Response }[][] = [];
  /** The request that has arrived last. A follower forwards it in the same step. */
  private latest: PendingRequest | undefined;
  /** The client's request for each forwarded copy. */
  private readonly forwarded = new WeakMap<RaftRequest<Replicated>, PendingRequest>();
  private readonly refusals: Refusals;
  private readonly writes: AcknowledgedWrites;
  /**
   * By node: the last request that it refused while the monitor knew of no log entry for it. Such an entry
   * may still appear, because the step that appended it may not have completed yet.
   */
  private readonly lastRefused: (
    | { readonly id: number; readonly pending: PendingRequest; readonly reason: Refusal }
    | undefined
  )[] = [];

  /**
   * Creates the checker. `byLease` means that reads can rely on leases, so the message about a stale read may
   * name a faulty clock.
   */
  constructor(
    safety: SafetyContext,
    committed: CommittedLog,
    reference: ReferenceStateMachine,
    trust: ClockTrust,
    byLease: boolean,
  ) {
    this.safety = safety;
    this.committed = committed;
    this.reference = reference;
    this.trust = trust;
    this.byLease = byLease;
    for (let node = 0; node < safety.isMember.length; node += 1) {
      this.pending.push(new Map());
      this.deferred.push([]);
      this.lastRefused.push(undefined);
    }
    this.refusals = new Refusals(safety, committed, reference);
    this.writes = new AcknowledgedWrites(safety, committed);
  }

  onRequest(node: number, id: number, body: RaftRequest<Replicated>): void {
    this.latest = { body, floor: this.committed.last, attempt: undefined, deliveries: 0 };
    this.pending[node]?.set(id, this.latest);
  }

  /** Returns the highest commit index at the arrival of the oldest pending request, or Infinity if there is none. */
  oldestFloor(): number {
    return Math.min(...this.pending.map((requests) => requests.values().next().value?.floor ?? Infinity));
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
    const index = lastIndexOf(before.durable.log) + 1;
    if (request?.deliveries === 1 && isEntryFor(copy, entryOf(after.durable.log, index)))
      request.attempt = { index, term: after.durable.term };
  }

  /** Forgets the pending requests of a node that has stopped. */
  onStop(node: number): void {
    this.pending[node]?.clear();
    this.deferred[node] = [];
    this.lastRefused[node] = undefined;
  }

  /**
   * Records the entry that a member has appended for a client's request, once that step's saves are durable.
   */
  onAppend(node: number, id: number, before: MemberState, after: MemberState): void {
    const index = lastIndexOf(before.durable.log) + 1;
    const request = this.pending[node]?.get(id);
    const refused = this.lastRefused[node];
    const body = request?.body ?? (refused?.id === id ? refused.pending.body : undefined);
    if (body === undefined || !isEntryFor(body, entryOf(after.durable.log, index))) return;
    const attempt = { index, term: after.durable.term };
    if (request !== undefined) request.attempt = attempt;
    else if (refused !== undefined) this.refusals.onRefusal(node, refused.reason, attempt);
  }

  /**
   * Checks that no request for the entry at `index` was definitely refused, now that the entry is committed
   * and applied to the monitor's own state machine.
   */
  onCommit(index: number): void {
    this.refusals.onCommit(index);
  }

  /**
   * Checks the responses that a node sent in the middle of its step, now that the step has completed and its
   * new state is visible.
   */
  onRelease(node: number): void {
    const deferred = this.deferred[node];
    if (deferred === undefined || deferred.length === 0) return;
    this.deferred[node] = [];
    for (const { request, response } of deferred) this.checkResponse(node, request, response);
  }

  /** Checks that lost disks have not made the acknowledged writes unavailable for good. */
  checkLostDisks(): void {
    this.writes.check();
  }

  onResponse(node: number, id: number, response: Response): void {
    const request = this.pending[node]?.get(id);
    if (request === undefined) return;
    this.pending[node]?.delete(id);
    if (response.kind === 'refused') {
      this.onRefusal(node, id, request, response.reason);
      return;
    }
    if (committedIndexOf(response) <= this.committed.last) {
      this.checkResponse(node, request, response);
      return;
    }
    this.checkOnMajority(node, request, committedIndexOf(response));
    this.deferred[node]?.push({ request, response });
  }

  private onRefusal(node: number, id: number, request: PendingRequest, reason: Refusal): void {
    const { kind } = request.body;
    // A leader that cannot confirm its index refuses the read, where a wrong one would serve it.
    if (kind === 'read') this.safety.exercised['read-index-sound'].add();
    if (kind === 'read' || kind === 'transfer') return;
    this.refusals.onRefusal(node, reason, request.attempt);
    if (request.attempt === undefined) this.lastRefused[node] = { id, pending: request, reason };
  }

  /**
   * Checks that an entry that a member acknowledges to a client in the middle of a step is already on a
   * majority of the disks. Either the configuration before the step or one that the step has saved may
   * provide the majority.
   */
  private checkOnMajority(node: number, request: PendingRequest, index: number): void {
    const { members } = this.safety.stateOf(node)?.configuration ?? { members: [] };
    const image = this.safety.images[node];
    if (this.isOnMajority(members, request, index)) return;
    if (image !== undefined) {
      const latest = latestUpTo(image, lastIndexOf(image.log));
      if (this.isOnMajority(latest.members, request, index)) return;
    }
    this.safety.exercised['acknowledged-is-durable'].add();
    this.safety.violate(
      'acknowledged-is-durable',
      node,
      `${this.safety.name(node)} acknowledges a ${request.body.kind} at ${index} that is not durable.`,
      `its entry on the disks of a majority of {${describeMembers(members, this.safety)}}`,
      `on ${this.countHolders(members, request, index)}`,
    );
  }

  private isOnMajority(members: readonly Member[], request: PendingRequest, index: number): boolean {
    return this.countHolders(members, request, index) >= majorityOf(members);
  }

  private countHolders(members: readonly Member[], request: PendingRequest, index: number): number {
    let holding = 0;
    for (const member of members) {
      const image = this.safety.images[member.id];
      if (member.suffrage !== 'voter' || image === undefined || image.incarnation !== member.incarnation)
        continue;
      // An entry that the step has already compacted is in the snapshot, which is checked against the
      // committed log.
      if (index <= image.log.baseIndex || isEntryFor(request.body, entryOf(image.log, index))) holding += 1;
    }
    return holding;
  }

  private checkResponse(node: number, request: PendingRequest, response: Response): void {
    switch (response.kind) {
      case 'answer':
        this.checkReadIndex(node, request, response.index);
        this.checkReadValue(node, request, response);
        return;
      case 'result':
        this.checkWrite(node, request, response);
        return;
      case 'session':
        this.safety.exercised['acknowledged-is-durable'].add();
        if (this.committed.at(response.session)?.kind === 'open-session') return;
        this.reportUncommitted(node, response.session, 'a new session', 'an open-session entry');
        return;
      case 'changed':
        this.checkChange(node, request, response.index);
        return;
      case 'transferred':
      case 'refused':
        return;
    }
  }

  private checkReadIndex(node: number, request: PendingRequest, index: number): void {
    this.safety.exercised['read-index-sound'].add();
    if (index >= request.floor) return;
    this.safety.violate(
      'read-index-sound',
      node,
      `${this.safety.name(node)} serves a read from an older state than was committed when the read arrived.${leaseHint(this.trust, this.byLease)}`,
      `an index of at least ${request.floor}`,
      `index ${index}`,
    );
  }

  /**
   * Compares the value that a read returned with the reference state machine's value at the index in the
   * response.
   */
  private checkReadValue(
    node: number,
    request: PendingRequest,
    { index, answer }: Response & { kind: 'answer' },
  ): void {
    const { body } = request;
    if (body.kind !== 'read') return;
    const expected = this.reference.valueAt(body.query.key, index);
    if (expected === undefined) return;
    this.safety.exercised['reads-return-the-state'].add();
    if (answer === expected) return;
    this.safety.violate(
      'reads-return-the-state',
      node,
      `${this.safety.name(node)} serves a read of key ${body.query.key} with a value that the key does not have at ${index}.`,
      `${expected}`,
      `${answer}`,
    );
  }

  private checkWrite(node: number, request: PendingRequest, response: Response & { kind: 'result' }): void {
    this.safety.exercised['acknowledged-is-durable'].add();
    const { body } = request;
    const entry = this.committed.at(response.index);
    if (body.kind !== 'command' || !isEntryFor(body, entry)) {
      this.reportUncommitted(node, response.index, 'a write', 'the same command');
      return;
    }
    this.writes.record(body, response.index);
    const result = this.reference.at(response.index)?.result;
    if (sameResult(result, response.result)) return;
    this.safety.violate(
      'acknowledged-is-durable',
      node,
      `${this.safety.name(node)} acknowledges the write at ${response.index} with the wrong result.`,
      result === undefined ? 'no result' : `${JSON.stringify(result)}`,
      JSON.stringify(response.result),
    );
  }

  private checkChange(node: number, request: PendingRequest, index: number): void {
    this.safety.exercised['acknowledged-is-durable'].add();
    const configuration = this.committed.configurationAt(index);
    if (index > this.committed.last) {
      this.reportUncommitted(node, index, 'a membership change', 'a configuration');
      return;
    }
    if (configuration === undefined || request.body.kind !== 'change') return;
    const { change } = request.body;
    if (isChangeInForce(change, memberOf(configuration, change.id))) return;
    this.safety.violate(
      'acknowledged-is-durable',
      node,
      `${this.safety.name(node)} acknowledges a membership change that is not in force at ${index}.`,
      `${change.kind} of ${this.safety.name(change.id)}`,
      `{${describeMembers(configuration.members, this.safety)}}`,
    );
  }

  private reportUncommitted(node: number, index: number, what: string, expected: string): void {
    this.safety.violate(
      'acknowledged-is-durable',
      node,
      `${this.safety.name(node)} acknowledges ${what} at ${index} that is not committed there.`,
      `${expected} at ${index} of the committed log`,
      index > this.committed.last
        ? `a committed log up to ${this.committed.last}`
        : describeEntry(this.committed.at(index), this.safety),
    );
  }
}
