import { dequal } from 'dequal';
import type { ControllerState, LeaderView } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { MessageOf, Sent, Step } from '../../tracking/steps/step.ts';
import type { Verdicts } from '../verdicts.ts';
import { MESSAGES_PER_STEP } from '../../tracking/steps/message-kinds.ts';

/**
 * Checks no-needless-messages, apart from a leader's resends. A member sends nothing twice in one step, except
 * responses to forwarded requests. A controller does not search while it knows a leader, waits a quarter of the
 * interval before a retry, and sends a peer at most two extra heartbeats per interval without news. No fault exempts a
 * step.
 */
export class Messages {
  private readonly verdicts: Verdicts;

  /** The time at which each request that is retried was last sent. */
  private readonly attempts = new Map<string, Micros>();
  /** By peer: the heartbeats without news since the last periodic one. */
  private readonly earlyBeats: number[] = [];

  constructor(verdicts: Verdicts) {
    this.verdicts = verdicts;
  }

  check(step: Step): void {
    const { sent } = step;
    if (sent.length === 0) return;
    this.verdicts.checks['no-needless-messages'].add();
    for (let i = 0; i < sent.length; i += 1) {
      const each = sent[i];
      if (each === undefined || (each.kind === 'append' && each.message.entries.length === 0)) continue;
      const flaw = isRepeated(sent, i, each) ? 'twice' : this.flawOf(step, each);
      if (flaw === null) continue;
      const what = `sends ${this.verdicts.name(each.to)} the message '${each.kind}' ${flaw}`;
      this.verdicts.fail('no-needless-messages', step, what, each.to);
    }
  }

  /** Returns why a message is needless, or null if it is not. */
  private flawOf(step: Step, sent: Sent): string | null {
    const { to, kind, message } = sent;
    const { is } = step;
    if (is === undefined) return null;
    if (kind === 'heartbeat') return this.flawOfHeartbeat(step, to, message);
    if (kind === 'hello' || kind === 'lookup' || kind === 'join-standing')
      if (step.before.leader >= 0 && step.after.leader >= 0) return 'although it knows a leader';
    const retry = retryOf(sent, is);
    if (retry === null) return null;
    // A member that stays although it has missed its deadline gets a new one, and the message with it.
    const unbound = step.was?.membership.joining.leading.unbound ?? [];
    const isRenewed =
      kind === 'join-bind' && unbound.some(({ node, deadline }) => node === to && deadline <= step.now);

    const key = `${kind} ${'ask' in message ? '' : to} ${is.raft.durable.term} ${retry.subject}`;
    const last = this.attempts.get(key) ?? -Infinity;
    this.attempts.set(key, step.now);
    const isHasty = 4 * (step.now - last) < retry.interval && !isRenewed;
    return isHasty ? 'again long before its retry interval has passed' : null;
  }

  private flawOfHeartbeat(
    step: Step,
    to: number,
    { view, to: incarnation }: MessageOf<'heartbeat'>,
  ): string | null {
    // A member responds at once to a leader whose join it has yet to find in its log.
    const isUnlisted = step.cause === 'heartbeat' && step.was?.status.peers[to]?.incarnation !== incarnation;
    if (isUnlisted && to === step.from && to === step.before.leader) return null;
    if (step.cause === 'beat timer') {
      this.earlyBeats[to] = 0;
      return null;
    }
    if (!isSameView(step.was?.status.view ?? null, view)) return null;
    // A peer that comes or goes may prompt heartbeats, and the timeout bounds how often that happens.
    const isPrompted = step.notes.some(({ kind }) => kind === 'local-status');
    const count = (this.earlyBeats[to] = (this.earlyBeats[to] ?? 0) + (isPrompted ? 0 : 1));
    return count > 2 ? 'several times within one interval, and without news' : null;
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
    if (MESSAGES_PER_STEP[kind] === 'one' || dequal(earlier.message, message)) return true;
  }
  return false;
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
