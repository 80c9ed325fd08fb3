import type { Obstacle } from '../../../sim/checks/property/acceptance-result.ts';
import type { ClientOutcome } from '../../nodes/raft-cluster/client-state.ts';
import { memberNodes } from '../../observers/facts/members.ts';
import { isKeptFromLeader } from '../tracking/balancer-of.ts';
import { OpenRequests, isReadOrWrite } from '../tracking/open-requests.ts';
import type { ClientRequest, RequestListener } from '../tracking/open-requests.ts';
import { Checker } from '../checker.ts';

/** An operation that started after the recovery and was not served. */
interface FailedOperation {
  readonly node: number;
  readonly write: boolean;
  readonly what: string;
}

/**
 * The number of times that a client may have to try every member, plus one more attempt, before it must have
 * been served. It allows for two operations.
 */
const ROUNDS = 2;

/** The factor by which a slow clock can lengthen a client's timeouts. */
export const SLOW_CLOCK = 1.1;

/** An upper bound on a client's backoff between two attempts, in microseconds. */
const PAUSE = 250_000;

/**
 * Tracks the client operations that count against the recovery: those that never ended, and those that
 * started after the recovery and failed.
 *
 * There are three exemptions. First, a network within its profile can lose every attempt of one operation. A
 * client therefore counts as served once one write and one read have succeeded, and a timeout counts only if
 * the operation tried every member twice without a random loss.
 *
 * Second, a client whose queue is full refuses an operation without contacting any member. The queue may be
 * left over from the faults, because clients can retry for longer than the recovery lasts. Such a refusal
 * counts only if, since the recovery, the client has been served nothing for as long as two operations may
 * take.
 *
 * Third, a client that its load balancer keeps connected to a server marked down is exempt. The balancer's
 * settings cause that, and the run's report says what to change.
 */
export class UnservedOperations extends Checker implements RequestListener {
  readonly requests: OpenRequests = this.use(OpenRequests.of(this.view, this));
  private readonly timeout = this.context.clientTimeout ?? 0;
  private readonly attemptTimeout = this.context.clientAttemptTimeout ?? 0;
  /** The number of attempts with which a client tries every member, plus one. */
  private readonly round = memberNodes(this.view).length + 1;
  /**
   * The true time from which the cluster should have recovered, so that new operations must succeed. The
   * monitor in recovery.ts postpones it together with its own deadline.
   */
  due = Infinity;
  /**
   * By operation: the number of its client's messages that the network lost at random while it was pending.
   */
  private readonly losses = new Map<number, number>();
  /** By client: the true time at which its last operation ended, and so the next one in its queue began. */
  private readonly endedAt = new Map<number, number>();
  private readonly failures: FailedOperation[] = [];
  /** The clients for which a write has succeeded after the recovery. `read` holds the same for reads. */
  private readonly wrote = new Set<number>();
  private readonly read = new Set<number>();
  /**
   * By client: the true time since which it has had pending operations without being served. Idle clients
   * have no entry.
   */
  private readonly waiting = new Map<number, number>();
  /** The true time at which the last operation was started. */
  lastStartedAt = 0;

  onOpen({ client, at }: ClientRequest): void {
    this.lastStartedAt = at;
    if (!this.waiting.has(client)) this.waiting.set(client, at);
  }

  onLost(from: number, to: number): void {
    if (!this.waiting.has(from) && !this.waiting.has(to)) return;
    for (const { id, client } of this.requests.all)
      if (client === from || client === to) this.losses.set(id, (this.losses.get(id) ?? 0) + 1);
  }

  /**
   * Records the outcome of an operation, and counts it as a failure unless it was served or an exemption
   * applies.
   */
  onClose(operation: ClientRequest, outcome: ClientOutcome | null): void {
    const { id, client: node } = operation;
    const unlucky = this.wasUnlucky(operation);
    this.losses.delete(id);
    if (outcome === null) {
      this.waiting.delete(node);
      return;
    }
    this.endedAt.set(node, this.view.now);
    const reason = 'reason' in outcome ? outcome.reason : 'no value';
    // If clients outnumber the session limit, they evict each other's sessions. Seeds draw such
    // limits on purpose.
    const isSessionError = reason === 'SESSION_EXPIRED' || reason === 'STALE_SEQUENCE';
    const isLimitDrawn = this.context.drawnTimeouts === true || this.context.drawnSessionLimit === true;
    const served = !('reason' in outcome) || (isSessionError && isLimitDrawn);
    const waiting = this.waiting.get(node) ?? this.view.now;
    const next = this.requests.find((each) => each.client === node && each.id !== id);
    if (next === undefined) this.waiting.delete(node);
    else if (served) this.waiting.set(node, this.view.now);
    if (operation.at < this.due || !isReadOrWrite(operation)) return;
    const write = operation.op !== 'get';
    if (served) {
      (write ? this.wrote : this.read).add(node);
      return;
    }
    // A client with a short timeout may have tried only members that are down.
    if (reason === 'TIMEOUT' && (unlucky || this.timeout < this.round * this.attemptTimeout)) return;
    if (isKeptFromLeader(this.view, node)) return;
    const maxWait = ROUNDS * SLOW_CLOCK * (this.round * this.attemptTimeout);
    if (reason === 'OVERLOADED' && this.view.now - Math.max(waiting, this.due) < maxWait) return;
    const why = isSessionError ? `${reason}: more clients write than \`maxSessions\` allows` : reason;
    const what = `a fresh ${operation.op} of ${this.name(node)} ended ${outcome.status} (${why})`;
    this.failures.push({ node, write, what });
  }

  /**
   * Returns whether lost messages can explain why the operation reached no member that served it. Call it
   * before `losses` and `endedAt` are updated for this operation's outcome.
   */
  private wasUnlucky({ id, client: node, at }: ClientRequest): boolean {
    const losses = this.losses.get(id) ?? 0;
    if (losses === 0) return false;
    const took = this.view.now - Math.max(at, this.endedAt.get(node) ?? 0);
    return took / (SLOW_CLOCK * this.attemptTimeout + PAUSE) - losses < ROUNDS * this.round;
  }

  /** Returns a description of each operation that counts against the recovery. */
  outstanding(): readonly Obstacle[] {
    const problems = this.failures
      .filter(({ node, write }) => !(write ? this.wrote : this.read).has(node))
      .map(({ node, what }) => ({ nodes: [node], what }));
    // A client gives up after the first attempt that ends past its timeout, by a clock that may run slow.
    const maxDuration = SLOW_CLOCK * this.timeout + 4 * this.attemptTimeout;
    for (const { client: node, op, at } of this.requests.all) {
      if (at + maxDuration <= this.view.now && !isKeptFromLeader(this.view, node))
        problems.push({ nodes: [node], what: `${this.name(node)} never got a response to its ${op}` });
    }
    return problems;
  }
}
