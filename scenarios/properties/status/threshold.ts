import { BEAT } from '../../../core/controller/index.ts';
import type { StatusHeartbeat, StatusState } from '../../../core/controller/index.ts';
import { SECOND } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import { Checker } from '../checker.ts';
import type { Payload } from '../cluster.ts';

/** The average delay before the first sample, in microseconds. It must equal the core's initial value. */
const INITIAL_AVERAGE = 125_000;

/** The longest one-way delay of a _prompt_ sample, and the limit of the average unless the link stays slow. */
const PROMPT = 300_000;

/**
 * The range of an estimate's `slowFor`. A link _stays slow_, which lets its average exceed {@link PROMPT}, from
 * `usually` on, or from `withoutPromptLink` on if none of the controller's links has ever been prompt.
 */
const SLOW_FOR = { min: -3 * SECOND, max: 20 * SECOND, usually: 13 * SECOND, withoutPromptLink: 1_200_000 };

/** The time by which a timeout may be late, because timers round to whole microseconds of a drifting clock. */
const TOLERANCE = 2;

/** The monitor's own calculation of one controller's average delay and proof of life for one peer. */
interface PeerEstimate {
  incarnation: number;
  /** The moving average of the one-way delay, in microseconds. It must round exactly as the core's does. */
  average: number;
  /** The newest echoed timestamp that has arrived, by the observer's clock, or -1 if there is none. */
  provenAt: number;
  /** The time for which samples have exceeded {@link PROMPT}, less a second for each prompt one, in microseconds. */
  slowFor: number;
  /** The observer's time of the last sample that brought a newer proof, or of any while `wasPrompt` is false. */
  countedAt: number;
  /** Whether the link has ever been prompt for long enough that `slowFor` reached its minimum. */
  wasPrompt: boolean;
  /** The observer's time at which the last heartbeat arrived, or at which it began to wait for the first. */
  arrivedAt: number;
  /** Its time at which the last gap of more than the base timeout between two heartbeats ended, or -1. */
  resumedAt: number;
  /** The number of delay samples so far. */
  samples: number;
}

/** The number of samples after which an average is reliable, or _warm_. Its initial value then weighs less than 2 %. */
const WARM_SAMPLES = 32;

/**
 * Checks dynamic-threshold: a controller marks a peer offline only after the timeout without a proof of life. That is
 * the base timeout, plus twice the average delay with `dynamicAdjustment`. The average must equal the one that this
 * monitor computes from the delivered heartbeats. No fault exempts either rule.
 *
 * The mark must not be late either, unless its step is not a timer's, or falls on the end of a save or a change of a
 * link, a clock or a node. A mark that never comes is left to converges-in-3s. `statuses.ts` calls the `check…` methods
 * after each step that concerns them.
 */
export class DynamicThreshold extends Checker {
  readonly deliversOf = ['heartbeat'];
  /** The number of ordered pairs of controllers whose average is warm. */
  warmPairs = 0;
  private readonly settings = this.controller.heartbeat;
  /** By {@link indexOf}. Replace entries only through `open` and `close`, which keep `warmPairs` correct. */
  private readonly estimates: (PeerEstimate | undefined)[] = [];
  /** By node: the local time at which its heartbeat timer last fired. */
  private readonly beatAt: number[] = [];
  /** By node: whether its heartbeat timer last fired much too late, as it does after a pause. */
  private readonly catchingUp: boolean[] = [];
  /** By node: the heartbeat that has just been delivered to it, if it did not know the sender. */
  private readonly fromUnknownPeers: (StatusHeartbeat | undefined)[] = [];
  /** By node: the last true time at which a save or a change of the conditions may have delayed its timers. */
  private readonly delayedAt = Array.from({ length: this.view.nodeCount }, () => 0);

  onStart(node: number): void {
    this.beatAt[node] = this.view.localClock(node);
    this.catchingUp[node] = false;
    for (let peer = 0; peer < this.view.nodeCount; peer += 1) this.close(this.indexOf(node, peer));
  }

  /** A resumed node first releases the step that the pause delayed, before the change of conditions is reported. */
  onFault(_fault: unknown, ended: boolean): void {
    if (ended) this.onConditions();
  }

  onConditions(): void {
    this.delayedAt.fill(this.view.now);
  }

  onDurable(node: number): void {
    this.delayedAt[node] = this.view.now;
  }

  /** The timer is recorded now and not with its step, which is released only after all of its saves. */
  onTimer(node: number, timer: number): void {
    if (timer !== BEAT) return;
    this.catchingUp[node] = this.isLate(node);
    this.beatAt[node] = this.view.localClock(node);
  }

  /** If the receiver does not know the sender yet, the heartbeat is added after the step, if that has added the peer. */
  onDeliver(from: number, node: number, message: Payload): void {
    const state = asController(this.view.state(node));
    if (message.kind !== 'heartbeat' || state?.raft.durable.incarnation !== message.to) return;
    const peer = state.status.peers[from];
    this.fromUnknownPeers[node] = peer === undefined ? message : undefined;
    if (peer?.incarnation !== message.incarnation) return;
    const at = this.indexOf(node, from);
    const known = this.estimates[at];
    this.addSample(known?.incarnation === peer.incarnation ? known : this.open(at, peer), node, message);
  }

  private open(at: number, peer: NonNullable<StatusState['peers'][number]>): PeerEstimate {
    this.close(at);
    const { incarnation, awaitedAt } = peer;
    const times = { provenAt: -1, countedAt: awaitedAt, arrivedAt: awaitedAt, resumedAt: -1 };
    const delays = { average: INITIAL_AVERAGE, samples: 0, slowFor: 0, wasPrompt: false };
    return (this.estimates[at] = { incarnation, ...times, ...delays });
  }

  /**
   * A heartbeat returns two of the receiver's own timestamps: `echo` is the newest that the sender has, which proves it
   * alive then, and `latest` is the last to have arrived, which measures the delay. `held` is the time for which the
   * sender has kept `latest`, or -1 if that is unknown.
   */
  private addSample(estimate: PeerEstimate, node: number, message: StatusHeartbeat): void {
    const isNewProof = message.echo > estimate.provenAt;
    const now = this.view.localClock(node);
    if (now - estimate.arrivedAt > this.settings.baseTimeout) estimate.resumedAt = now;
    estimate.arrivedAt = now;
    if (isNewProof && message.echo >= estimate.resumedAt) estimate.provenAt = message.echo;
    // A heartbeat that waited at either end during a pause does not measure the network.
    if (message.held < 0 || this.catchingUp[node] === true || this.isLate(node)) return;
    const roundTrip = now - message.latest - message.held;
    const oneWay = Math.max(0, Math.floor(roundTrip / 2));
    const counts = isNewProof || !estimate.wasPrompt;
    const counted = Math.min(now - estimate.countedAt, SECOND);
    if (oneWay <= PROMPT) estimate.slowFor = Math.max(estimate.slowFor - SECOND, SLOW_FOR.min);
    else if (counts) estimate.slowFor = Math.min(estimate.slowFor + counted, SLOW_FOR.max);
    if (counts) estimate.countedAt = now;
    if (estimate.slowFor === SLOW_FOR.min) estimate.wasPrompt = true;
    const staysSlow = this.staysSlow(estimate, node);
    if (staysSlow && message.latest < estimate.resumedAt) return;
    if (staysSlow) estimate.average = Math.max(estimate.average, PROMPT);
    estimate.average += Math.round(Math.min(oneWay - estimate.average, SECOND) / 8);
    if (!staysSlow) estimate.average = Math.min(estimate.average, PROMPT);
    estimate.samples += 1;
    if (estimate.samples === WARM_SAMPLES) this.warmPairs += 1;
  }

  private staysSlow({ slowFor }: PeerEstimate, node: number): boolean {
    if (slowFor < SLOW_FOR.withoutPromptLink) return false;
    const own = this.estimates.slice(this.indexOf(node, 0), this.indexOf(node + 1, 0));
    return slowFor >= SLOW_FOR.usually || own.every((each) => each?.wasPrompt !== true);
  }

  /** Compares a controller's average delay with the recomputed one after it has processed a heartbeat. */
  checkAverage(node: number, from: number, status: StatusState): void {
    const peer = status.peers[from];
    const fromUnknownPeer = this.fromUnknownPeers[node];
    this.fromUnknownPeers[node] = undefined;
    if (fromUnknownPeer !== undefined && peer?.incarnation === fromUnknownPeer.incarnation)
      this.addSample(this.open(this.indexOf(node, from), peer), node, fromUnknownPeer);
    const estimate = this.estimates[this.indexOf(node, from)];
    if (estimate === undefined || peer?.incarnation !== estimate.incarnation) return;
    this.report.exercise('dynamic-threshold');
    if (peer.delay === estimate.average) return;
    this.fail(node, from, `an average of ${estimate.average} µs`, `${peer.delay} µs`);
  }

  /** Checks the timing of each peer that a controller has just marked offline. */
  checkTimeouts(node: number, was: StatusState, now: StatusState, isTimer: boolean): void {
    const isPunctual = isTimer && this.view.now > (this.delayedAt[node] ?? 0);
    for (const [id, before] of was.peers.entries()) {
      const after = now.peers[id];
      if (before === undefined || before === after) continue;
      // A controller forgets a peer that leaves the configuration, even through a rollback. An older
      // configuration that it replays can also replace the peer's incarnation for a while.
      if (after?.incarnation !== before.incarnation) {
        this.close(this.indexOf(node, id));
        continue;
      }
      if (!before.online || after.online) continue;
      const estimate = this.estimates[this.indexOf(node, id)];
      if (estimate === undefined) continue;
      this.report.exercise('dynamic-threshold');
      const allowed = this.timeoutFor(estimate.average);
      const unproven = this.view.localClock(node) - estimate.provenAt;
      if (unproven < allowed || (isPunctual && unproven > allowed + TOLERANCE))
        this.fail(node, id, `offline after ${allowed} µs without proof`, `after ${unproven} µs`);
    }
  }

  /** Checks that a leader has waited a full timeout for each peer that it reports as offline without ever having had a proof. */
  checkLeaderView(node: number, status: StatusState): void {
    for (const [id, peer] of status.peers.entries()) {
      if (peer === undefined || status.view?.online[id] !== false) continue;
      const estimate = this.estimates[this.indexOf(node, id)];
      const isSampled = estimate?.incarnation === peer.incarnation;
      if (isSampled && estimate.provenAt >= 0) continue;
      // A heartbeat that proves nothing still measures the delay.
      const allowed = this.timeoutFor(isSampled ? estimate.average : INITIAL_AVERAGE);
      const awaited = this.view.localClock(node) - peer.awaitedAt;
      this.report.exercise('dynamic-threshold');
      if (awaited < allowed)
        this.fail(node, id, `offline after ${allowed} µs without proof`, `after ${awaited} µs`);
    }
  }

  private timeoutFor(average: number): number {
    return this.settings.baseTimeout + (this.settings.dynamicAdjustment ? 2 * average : 0);
  }

  private close(at: number): void {
    if ((this.estimates[at]?.samples ?? 0) >= WARM_SAMPLES) this.warmPairs -= 1;
    this.estimates[at] = undefined;
  }

  private isLate(node: number): boolean {
    return this.view.localClock(node) - (this.beatAt[node] ?? 0) > 2 * this.settings.interval;
  }

  private indexOf(node: number, peer: number): number {
    return node * this.view.nodeCount + peer;
  }

  private fail(node: number, peer: number, expected: string, seen: string): void {
    const message = `The timeout of ${this.name(node)} for ${this.name(peer)} does not match the delay between them.`;
    this.violate('dynamic-threshold', node, { others: [peer], message, expected, seen });
  }
}
