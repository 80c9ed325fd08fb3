// Properties: no-needless-messages and steps-waste-nothing, apart from a leader's appends and snapshots.
import { dequal } from 'dequal';
import type { ControllerState, LeaderView } from '../../../../../core/controller/index.ts';
import type { Micros } from '../../../../../sim/index.ts';
import { memberOf } from '../../../tracking/log-reading.ts';
import { receivedIn, replicationIn } from '../../../tracking/steps/step.ts';
import type { Cause, MessageOf, Sent, Step } from '../../../tracking/steps/step.ts';
import type { Verdicts } from '../verdicts.ts';
import { PASSED_ON, REASONS } from './message-reasons.ts';

/** The flaws that break the guarantee. All others break only the rule. */
const TWICE = 'twice';
const AT_ONCE = 'again long before its retry interval has passed';
const SEARCHING = 'although it knows a leader';
const CHATTY = 'several times within one interval, and without news';
const BREAKING = new Set([TWICE, AT_ONCE, SEARCHING, CHATTY]);

/** Checks that each message of one member has a reason. Times are by the member's clock. */
export class Messages {
  private readonly verdicts: Verdicts;

  /** The nodes whose status the member has reported to the leader since it last logged a change of anything. */
  private reported: number[] = [];
  /** The time at which each request that is retried was last sent. */
  private readonly attempts = new Map<string, Micros>();
  /** By peer: the heartbeats without news since the last periodic one. */
  private readonly earlyBeats: number[] = [];
  private probe = { at: -Infinity, sequence: -1, isAnswered: true };

  constructor(verdicts: Verdicts) {
    this.verdicts = verdicts;
  }

  /** Checks the messages of a step. */
  check(step: Step): void {
    const { sent } = step;
    if (step.notes.length > 0 && this.reported.length > 0) this.reported = [];
    const ack = receivedIn(step, 'gossip-ack');
    if (ack?.relay === null && ack.sequence === this.probe.sequence) this.probe.isAnswered = true;
    if (sent.length === 0) return;
    this.verdicts.checks['no-needless-messages'].add();
    for (let i = 0; i < sent.length; i += 1) {
      const each = sent[i];
      if (each === undefined || (each.kind === 'append' && each.message.entries.length === 0)) continue;
      const flaw = isRepeated(sent, i, each) ? TWICE : this.flawOf(step, each);
      if (flaw === null) continue;
      const what = `sends ${this.verdicts.name(each.to)} the message '${each.kind}' ${flaw}`;
      this.verdicts.fail(
        BREAKING.has(flaw) ? 'no-needless-messages' : 'steps-waste-nothing',
        step,
        what,
        each.to,
      );
    }
  }

  /** Returns why a message is needless, or null if it is not. */
  private flawOf(step: Step, sent: Sent): string | null {
    const { to, kind, message } = sent;
    if (kind === 'append-response' && to === step.from && replicationIn(step) !== undefined) return null;
    if (kind === 'heartbeat') return this.flawOfHeartbeat(step, to, message);
    const causes = REASONS[kind];
    if (causes !== 'any' && !causes.includes(step.cause) && !restartsSearch(step, causes))
      return 'without a reason';
    if (causes !== 'any' && step.from >= 0 && to !== step.from && !PASSED_ON.has(kind)) return 'unasked';

    if (kind === 'forward') return to === step.before.leader ? null : 'although it does not lead';
    return step.is === undefined ? null : this.flawAtController(step, step.is, sent);
  }

  private flawAtController(step: Step, is: ControllerState, sent: Sent): string | null {
    const { to, kind, message } = sent;
    if (kind === 'sync-request') return this.flawOfSyncRequest(is, message);
    if (kind === 'gossip-ping' || kind === 'gossip-ping-request') return this.flawOfProbe(step, is, message);
    if (kind === 'hello' || kind === 'lookup' || kind === 'join-standing')
      if (step.before.leader >= 0 && step.after.leader >= 0) return SEARCHING;
    const retry = retryOf(sent, is);
    if (retry === null) return null;
    // A member that stays although it has missed its deadline gets a new one, and the message with it.
    const unbound = step.was?.membership.joining.leading.unbound ?? [];
    const isRenewed =
      kind === 'join-bind' && unbound.some(({ node, deadline }) => node === to && deadline <= step.now);

    const key = `${kind} ${'ask' in message ? '' : to} ${is.raft.durable.term} ${retry.subject}`;
    const last = this.attempts.get(key) ?? -Infinity;
    this.attempts.set(key, step.now);
    if (step.now - last >= retry.interval || isRenewed) return null;
    return 4 * (step.now - last) < retry.interval ? AT_ONCE : 'again before its retry interval has passed';
  }

  private flawOfHeartbeat(
    step: Step,
    to: number,
    { view, to: incarnation }: MessageOf<'heartbeat'>,
  ): string | null {
    // A member responds at once to a leader whose join it has yet to find in its log.
    const isUnlisted = step.cause === 'heartbeat' && step.was?.status.peers[to]?.incarnation !== incarnation;
    if (isUnlisted && to === step.from && to === step.before.leader) return null;
    if (step.cause !== 'beat timer') {
      if (!isSameView(step.was?.status.view ?? null, view)) return null;
      // A peer that comes or goes may prompt heartbeats, and the timeout bounds how often that happens.
      const isPrompted = step.notes.some(({ kind }) => kind === 'local-status');
      const count = (this.earlyBeats[to] = (this.earlyBeats[to] ?? 0) + (isPrompted ? 0 : 1));
      return count > 2 ? CHATTY : 'early, and without news';
    }
    this.earlyBeats[to] = 0;
    const { configuration, commit, durable } = step.before;
    const isPeer = configuration.index > commit || memberOf(configuration, to) !== undefined;
    return isPeer || memberOf(configuration, step.node)?.incarnation !== durable.incarnation
      ? null
      : 'although it is no member';
  }

  private flawOfSyncRequest(
    { status, raft }: ControllerState,
    request: MessageOf<'sync-request'>,
  ): string | null {
    const differing = request.nodes.filter((node) => {
      const peer = status.peers[node];
      const record = raft.replica.machine.status[node];
      return peer?.online !== (record?.incarnation === peer?.incarnation && record?.online === true);
    });
    if (differing.length === 0) return 'although it agrees with the record';
    const isRepeat = !request.periodic && differing.every((node) => this.reported.includes(node));
    this.reported.push(...differing);
    return isRepeat ? 'again, although nothing has changed' : null;
  }

  private flawOfProbe(
    { cause, now, sent }: Step,
    { fixed }: ControllerState,
    { kind, sequence }: MessageOf<'gossip-ping' | 'gossip-ping-request'>,
  ): string | null {
    if (cause !== 'gossip timer') return null;
    const { probeInterval, probeTimeout, indirectProbes } = fixed.settings.gossip;
    const { at, isAnswered } = this.probe;
    if (kind === 'gossip-ping') {
      this.probe = { at: now, sequence, isAnswered: false };
      return now - at < probeInterval ? 'before its probe interval has passed' : null;
    }
    if (sent.length > indirectProbes) return `as one of ${sent.length}`;
    const isPremature = sequence === this.probe.sequence && (isAnswered || now - at < probeTimeout);
    return isPremature ? 'although its direct probe has not timed out' : null;
  }
}

/** Returns whether an earlier message of the same step to the same node says the same. */
function isRepeated(sent: readonly Sent[], position: number, { to, kind, message }: Sent): boolean {
  for (let i = 0; i < position; i += 1) {
    const earlier = sent[i];
    if (earlier?.to !== to || earlier.kind !== kind) continue;
    // The network can duplicate a forwarded request, and each copy gets a response.
    if (kind === 'forward-response') return false;
    if (kind === 'append' && (earlier.message as typeof message).prevIndex !== message.prevIndex) continue;
    if (REASONS[kind] !== 'any' || dequal(earlier.message, message)) return true;
  }
  return false;
}

/** Returns whether a message belongs to a search, and the step has lost a leader, which can restart one. */
function restartsSearch({ before, after }: Step, causes: readonly Cause[]): boolean {
  return causes.includes('leaderless timer') && before.leader >= 0 && after.leader < 0;
}

function isSameView(a: LeaderView | null, b: LeaderView | null): boolean {
  if (a === null || b === null) return a === b;
  return (
    a.term === b.term &&
    a.online.length === b.online.length &&
    a.online.every((each, id) => each === b.online[id])
  );
}

/** For a request that is sent until it is answered: what makes two of them the same, and the time between them. */
function retryOf(
  { kind, message }: Sent,
  { fixed: { settings } }: ControllerState,
): { readonly subject: string; readonly interval: Micros } | null {
  const interval = settings.join.retryInterval;
  if (kind === 'operate-ask')
    return { subject: `${message.ask} ${message.term}`, interval: settings.operate.retryInterval };
  if (kind === 'join-ask') return { subject: `${message.ask} ${message.term}`, interval };
  if (kind === 'join-check') return { subject: `${message.join} ${message.layer}`, interval };
  if (kind === 'join-reserve') return { subject: `${message.join}`, interval };
  if (kind === 'join-bind') return { subject: `${message.ticket}`, interval };
  return kind === 'join-standing' ? { subject: '', interval: settings.join.standingInterval } : null;
}
