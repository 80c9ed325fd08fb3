import { HANDSHAKE_MS } from '../listeners/connection-gate.ts';
import type { HostAndPort } from '../web/web-server.ts';
import type { Attempt, AttemptPlan, AttemptResult } from './dial-attempt.ts';
import { cachingLookup } from './name-cache.ts';

/** The minimum time between two attempts, in milliseconds. */
const SPACING_MS = 300;

/** The longest backoff, in milliseconds. */
const MAX_BACKOFF_MS = 5_000;

/**
 * The timeouts of attempts, in milliseconds. One attempt at a time is patient, which a slow link needs. The others end
 * before TCP would retransmit, because a new attempt is quicker than its backoff.
 */
const PATIENT = { addressMs: 2_000, connectMs: HANDSHAKE_MS, handshakeMs: HANDSHAKE_MS };
const QUICK = { addressMs: 450, connectMs: 900, handshakeMs: 2_500 };

/**
 * The time for which a handshake holds up further attempts, in milliseconds. It covers two round trips of 400 ms. It
 * does not grow, because a proxy that accepts connections during an outage looks just like a paused peer.
 */
const HANDSHAKE_PAUSE_MS = 900;

/** The time after which a refusal no longer lengthens the backoff after the next one, in milliseconds. */
const REFUSAL_MEMORY_MS = 3 * MAX_BACKOFF_MS;

/** Returns a delay that doubles with each step from `first`, with jitter, so that two nodes do not stay in step. */
function backoff(first: number, steps: number): number {
  return Math.min(first * 2 ** steps, MAX_BACKOFF_MS) * (0.5 + Math.random());
}

/** The attempts to connect to one address. */
export class DialedAddress {
  /** The number of attempts that have failed since a connection last flowed. */
  failures = 0;
  private readonly target: HostAndPort;
  private readonly start: (plan: AttemptPlan) => Attempt;
  private readonly lookup = cachingLookup();
  /** The attempts whose handshake is not complete. */
  private readonly attempts = new Set<Attempt>();
  private patient: Attempt | null = null;
  private refusals = 0;
  private refusedAt = 0;
  /** The earliest times of the next attempt: after the last one, after a failure, a handshake and a refusal. */
  private readonly notBefore = { attempt: 0, failure: 0, handshake: 0, refusal: 0 };

  constructor(target: HostAndPort, start: DialedAddress['start']) {
    this.target = target;
    this.start = start;
  }

  /**
   * Makes an attempt if one is due. Attempts overlap, and do not back off after failures, if the address `isUrgent`.
   * A refusal delays the next one in any case, because a handshake is expensive.
   */
  dial(isUrgent: boolean): void {
    const { attempt, failure, handshake, refusal } = this.notBefore;
    const now = performance.now();
    if (now < Math.max(attempt, handshake, refusal)) return;
    if (isUrgent || (this.attempts.size === 0 && now >= failure)) this.open();
  }

  /** Makes an attempt now. */
  open(): void {
    this.notBefore.attempt = performance.now() + SPACING_MS;
    const isPatient = this.patient === null;
    const attempt = this.start({
      target: this.target,
      lookup: this.lookup,
      ...(isPatient ? PATIENT : QUICK),
      onConnect: () => this.onConnect(isPatient),
      onSecure: () => this.remove(attempt),
      onEnd: (result) => {
        this.remove(attempt);
        this.onEnd(result);
      },
    });
    this.attempts.add(attempt);
    if (isPatient) this.patient = attempt;
  }

  /** Gives up the attempts in progress, and the backoff, because a connection flows or none is needed any more. */
  rest(): void {
    for (const attempt of this.attempts) attempt.abort();
    this.failures = 0;
    this.notBefore.failure = 0;
    this.notBefore.handshake = 0;
  }

  private onConnect(isPatient: boolean): boolean {
    const now = performance.now();
    if (!isPatient && now < this.notBefore.handshake) return false;
    this.notBefore.handshake = now + HANDSHAKE_PAUSE_MS;
    return true;
  }

  private remove(attempt: Attempt): void {
    this.attempts.delete(attempt);
    if (this.patient === attempt) this.patient = null;
  }

  private onEnd(result: AttemptResult): void {
    const now = performance.now();
    if (result === 'used') {
      this.refusals = 0;
      return;
    }
    this.failures += 1;
    this.notBefore.failure = now + backoff(SPACING_MS, this.failures);
    if (result !== 'refused') return;
    this.refusals = now - this.refusedAt > REFUSAL_MEMORY_MS ? 1 : this.refusals + 1;
    this.refusedAt = now;
    // A single connection that has ended early says nothing about the next one.
    if (this.refusals > 1) this.notBefore.refusal = now + backoff(SPACING_MS, this.refusals - 1);
  }
}
