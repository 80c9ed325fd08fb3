import type { HeartbeatSettings, StatusHeartbeat, StatusState } from '../../../core/controller/index.ts';
import type { Reporter, View } from '../cluster.ts';

/** The average delay before the first sample, in microseconds. It must equal the core's initial value. */
const INITIAL_AVERAGE = 125_000;

/** The limit of the average, in microseconds, unless the link stays slow. */
const PROMPT = 300_000;

const SECOND = 1_000_000;

/** The range of an estimate's `slowFor`, and the values from which its link stays slow. */
const SLOW_FOR = {
  min: -3 * SECOND,
  max: 20 * SECOND,
  usually: 13 * SECOND,
  withoutPromptLink: 1_200_000,
};

/**
 * The microseconds by which a timeout may be late, because timers round to whole microseconds of a drifting
 * clock.
 */
const TOLERANCE = 2;

/** The monitor's own calculation of one controller's average delay and proof of life for one peer. */
interface PeerEstimate {
  incarnation: number;
  /** The moving average of the one-way delay, in microseconds. It must round exactly as the core's does. */
  average: number;
  /** The newest echoed timestamp that has arrived, by the observer's clock, or -1 if there is none. */
  provenAt: number;
  /** How long the link has been slow, less a second for each prompt sample, in microseconds. */
  slowFor: number;
  /** The observer's time of the last sample that brought a newer proof, or of any while `wasPrompt` is false. */
  countedAt: number;
  /** Whether `slowFor` has reached its minimum. */
  wasPrompt: boolean;
  /** The observer's time at which the last heartbeat arrived, or at which it began to wait for the first. */
  arrivedAt: number;
  /** Its time at which the last gap of more than the base timeout between two heartbeats ended, or -1. */
  resumedAt: number;
  /** The number of delay samples so far. */
  samples: number;
}

/**
 * The number of delay samples after which a moving average counts as reliable (warm). Its initial value then
 * has a weight below 2 %.
 */
const WARM_SAMPLES = 32;

/**
 * Checks dynamic-threshold. It recomputes each moving average from the delivered heartbeats, and compares
 * every transition to offline with the resulting timeout.
 */
export class DynamicThreshold {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly settings: HeartbeatSettings;
  /** By {@link indexOf}. Replace entries only through `open` and `close`, which keep `warm` correct. */
  private readonly estimates: (PeerEstimate | undefined)[] = [];
  /** By node: the local time at which its heartbeat timer last fired. */
  private readonly beatAt: number[] = [];
  /** By node: whether its heartbeat timer last fired much too late, as it does after a pause. */
  private readonly catchingUp: boolean[] = [];
  /** By node: the heartbeat that has just been delivered to it, if it did not know the sender. */
  private readonly fromUnknownPeers: (StatusHeartbeat | undefined)[] = [];
  /**
   * The number of ordered pairs of controllers whose average delay has at least {@link WARM_SAMPLES} samples.
   */
  private warm = 0;

  constructor(settings: HeartbeatSettings, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.settings = settings;
  }

  /** Forgets the averages of a node that has restarted. */
  onStart(node: number): void {
    this.beatAt[node] = this.view.localClock(node);
    this.catchingUp[node] = false;
    for (let peer = 0; peer < this.view.nodeCount; peer += 1) this.close(this.indexOf(node, peer));
  }

  /**
   * The number of ordered pairs of controllers whose average delay has at least {@link WARM_SAMPLES} samples.
   */
  get warmPairs(): number {
    return this.warm;
  }

  /**
   * Adds a heartbeat to the average when it is delivered to the incarnation to which it is addressed. If the
   * receiver does not know the sender yet, the heartbeat is added after the step, provided that the step has
   * added the peer.
   */
  onDeliver(node: number, from: number, message: StatusHeartbeat, status: StatusState): void {
    const peer = status.peers[from];
    this.fromUnknownPeers[node] = peer === undefined ? message : undefined;
    if (peer?.incarnation !== message.incarnation) return;
    const at = this.indexOf(node, from);
    let estimate = this.estimates[at];
    if (estimate?.incarnation !== peer.incarnation) estimate = this.open(at, peer);
    this.addSample(estimate, node, message);
  }

  private open(
    at: number,
    { incarnation, awaitedAt }: NonNullable<StatusState['peers'][number]>,
  ): PeerEstimate {
    this.close(at);
    const estimate = {
      incarnation,
      average: INITIAL_AVERAGE,
      provenAt: -1,
      slowFor: 0,
      countedAt: awaitedAt,
      wasPrompt: false,
      arrivedAt: awaitedAt,
      resumedAt: -1,
      samples: 0,
    };
    this.estimates[at] = estimate;
    return estimate;
  }

  private addSample(estimate: PeerEstimate, node: number, message: StatusHeartbeat): void {
    const isNewProof = message.echo > estimate.provenAt;
    const now = this.view.localClock(node);
    if (now - estimate.arrivedAt > this.settings.baseTimeout) estimate.resumedAt = now;
    estimate.arrivedAt = now;
    if (isNewProof && message.echo >= estimate.resumedAt) estimate.provenAt = message.echo;
    // A heartbeat that waited at either end during a pause does not measure the network.
    if (message.held < 0 || this.hasWaited(node)) return;
    const roundTrip = now - message.latest - message.held;
    const oneWay = Math.max(0, Math.floor(roundTrip / 2));
    const counts = isNewProof || !estimate.wasPrompt;
    if (oneWay <= PROMPT) estimate.slowFor = Math.max(estimate.slowFor - SECOND, SLOW_FOR.min);
    else if (counts)
      estimate.slowFor = Math.min(
        estimate.slowFor + Math.min(now - estimate.countedAt, SECOND),
        SLOW_FOR.max,
      );
    if (counts) estimate.countedAt = now;
    if (estimate.slowFor === SLOW_FOR.min) estimate.wasPrompt = true;
    const staysSlow = this.staysSlow(estimate, node);
    if (staysSlow && message.latest < estimate.resumedAt) return;
    if (staysSlow) estimate.average = Math.max(estimate.average, PROMPT);
    estimate.average += Math.round(Math.min(oneWay - estimate.average, SECOND) / 8);
    if (!staysSlow) estimate.average = Math.min(estimate.average, PROMPT);
    estimate.samples += 1;
    if (estimate.samples === WARM_SAMPLES) this.warm += 1;
  }

  private staysSlow({ slowFor }: PeerEstimate, node: number): boolean {
    if (slowFor < SLOW_FOR.withoutPromptLink) return false;
    const own = this.estimates.slice(this.indexOf(node, 0), this.indexOf(node + 1, 0));
    return slowFor >= SLOW_FOR.usually || own.every((each) => each?.wasPrompt !== true);
  }

  /** Records that a node's heartbeat timer has fired, and whether it was late. */
  onHeartbeatTimer(node: number): void {
    this.catchingUp[node] = this.isLate(node);
    this.beatAt[node] = this.view.localClock(node);
  }

  /** Compares a controller's average delay with the recomputed one after it has processed a heartbeat. */
  checkAverage(node: number, from: number, status: StatusState): void {
    const peer = status.peers[from];
    const fromUnknownPeer = this.fromUnknownPeers[node];
    this.fromUnknownPeers[node] = undefined;
    if (fromUnknownPeer !== undefined && peer?.incarnation === fromUnknownPeer.incarnation) {
      this.addSample(this.open(this.indexOf(node, from), peer), node, fromUnknownPeer);
    }
    const estimate = this.estimates[this.indexOf(node, from)];
    if (estimate === undefined || peer?.incarnation !== estimate.incarnation) return;
    this.report.exercise('dynamic-threshold');
    if (peer.delay === estimate.average) return;
    this.violate(node, from, `an average of ${estimate.average} µs`, `${peer.delay} µs`);
  }

  /**
   * Checks the timing of each peer that a controller has just marked offline. `isPunctual` is false if its
   * timers may have been delayed.
   */
  checkTimeouts(node: number, was: StatusState, now: StatusState, isPunctual: boolean): void {
    const count = Math.max(was.peers.length, now.peers.length);
    for (let id = 0; id < count; id += 1) {
      const before = was.peers[id];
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
      if (unproven < allowed || (isPunctual && unproven > allowed + TOLERANCE)) {
        this.violate(node, id, `offline after ${allowed} µs without proof`, `after ${unproven} µs`);
      }
    }
  }

  /**
   * Checks that a leader has waited a full timeout for each peer that it reports as offline without ever
   * having had a proof of life.
   */
  checkLeaderView(node: number, status: StatusState): void {
    for (let id = 0; id < status.peers.length; id += 1) {
      const peer = status.peers[id];
      if (peer === undefined || status.view?.online[id] !== false) continue;
      const estimate = this.estimates[this.indexOf(node, id)];
      const isSampled = estimate?.incarnation === peer.incarnation;
      if (isSampled && estimate.provenAt >= 0) continue;
      // A heartbeat that proves nothing still measures the delay.
      const allowed = this.timeoutFor(isSampled ? estimate.average : INITIAL_AVERAGE);
      const awaited = this.view.localClock(node) - peer.awaitedAt;
      this.report.exercise('dynamic-threshold');
      if (awaited < allowed)
        this.violate(node, id, `offline after ${allowed} µs without proof`, `after ${awaited} µs`);
    }
  }

  private timeoutFor(average: number): number {
    return this.settings.baseTimeout + (this.settings.dynamicAdjustment ? 2 * average : 0);
  }

  private close(at: number): void {
    if ((this.estimates[at]?.samples ?? 0) >= WARM_SAMPLES) this.warm -= 1;
    this.estimates[at] = undefined;
  }

  private isLate(node: number): boolean {
    return this.view.localClock(node) - (this.beatAt[node] ?? 0) > 2 * this.settings.interval;
  }

  private hasWaited(node: number): boolean {
    return this.catchingUp[node] === true || this.isLate(node);
  }

  private indexOf(node: number, peer: number): number {
    return node * this.view.nodeCount + peer;
  }

  private violate(node: number, peer: number, expected: string, seen: string): void {
    this.report.violate('dynamic-threshold', {
      node,
      others: [peer],
      message: `The timeout of ${this.view.name(node)} for ${this.view.name(peer)} does not match the delay between them.`,
      expected,
      seen,
    });
  }
}
