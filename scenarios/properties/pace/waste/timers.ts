import type { ControllerState } from '../../../../core/controller/index.ts';
import { SECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { FORWARDED_WITHIN, transferWithin } from '../../bounds.ts';

import type { Cause, Step } from '../../tracking/steps/step.ts';
import type { Verdicts } from '../verdicts.ts';

/** The number of expiries in a row, each after less than a third of its period, that show a timer to be too fast. */
const HASTY_EXPIRIES = 8;

/**
 * Checks no-needless-timers: no timer fires eight times in a row after less than a third of its period, by the member's
 * own clock. No fault exempts it. A timer is exempt while it serves pending work, or if {@link periodOf} has no period
 * for it.
 */
export class Timers {
  private readonly verdicts: Verdicts;
  /** For each timer: its last expiry, the period that must follow it, and the number of hasty expiries up to it. */
  private readonly last = new Map<Cause, { at: Micros; period: Micros; hasty: number }>();

  /** The last wait after a search, or 0 if the member has heard from a node or logged anything since. */
  private backoff: Micros = 0;

  constructor(verdicts: Verdicts) {
    this.verdicts = verdicts;
  }

  check(step: Step): void {
    const { cause, now, was } = step;
    if (this.backoff > 0 && (step.notes.length > 0 || cause === 'hello' || cause === 'hello-answer')) {
      this.backoff = 0;
      this.last.delete('discovery timer');
    }
    if (step.input !== null) return;
    this.verdicts.checks['no-needless-timers'].add();
    const period = cause === 'discovery timer' ? this.nextBackoff(was) : periodOf(step);
    const last = this.last.get(cause);
    const share = last === undefined || period === 0 ? Infinity : (now - last.at) / last.period;
    const hasty = share < 1 / 3 ? (last?.hasty ?? 0) + 1 : 0;
    this.last.set(cause, { at: now, period, hasty });
    if (hasty >= HASTY_EXPIRIES)
      this.verdicts.fail('no-needless-timers', step, `wakes up for its ${cause} too often`);
  }

  /** Returns the shortest wait after a search, which doubles while nothing is found, and leaves room for jitter. */
  private nextBackoff(controller: ControllerState | undefined): Micros {
    const { min = 0, max = 0 } = controller?.fixed.settings.discovery.retry ?? {};
    this.backoff = Math.max(min, Math.min(2 * this.backoff, Math.floor(max / 2)));
    return this.backoff;
  }
}

/** Returns the shortest period of a step's timer, or 0 if the member has work with deadlines of its own. */
function periodOf(step: Step): Micros {
  const { cause, before, after, was } = step;
  const { options } = before.fixed;
  if (cause === 'heartbeat timer') {
    const leads = before.role.kind === 'leader' && after.role.kind === 'leader';
    return leads ? options.heartbeatInterval : 0;
  }
  if (cause === 'election timer') return Math.min(options.heartbeatTimeout, options.electionTimeout);
  if (cause === 'transfer timer') return transferWithin(options);
  if (cause === 'apply timer') return options.applyDelay;
  return was === undefined ? 0 : periodAtController(step, was);
}

function periodAtController({ cause, notes }: Step, was: ControllerState): Micros {
  const { settings } = was.fixed;
  const { joining, operating } = was.membership;
  if (cause === 'beat timer') return settings.heartbeat.interval;
  if (cause === 'repair timer') return settings.stateSyncInterval;
  if (cause === 'gossip timer') return settings.gossip.probeTimeout;
  if (cause === 'founding timer') return settings.discovery.retry.min;
  if (cause === 'eviction timer') return SECOND;
  if (cause === 'preference timer')
    return notes.length > 0 ? 0 : Math.min(SECOND, settings.preference.preferredLeaderDelay);
  if (cause === 'forwarding timer') return (was.forwarded?.pending.length ?? 0) > 0 ? 0 : FORWARDED_WITHIN;
  if (cause === 'leaderless timer') return was.leaderless.since >= 0 ? 0 : settings.leaderless.settledAfter;
  if (cause === 'operating timer') {
    const hasWork = operating.forwarding.pending.length + operating.serving.operations.length > 0;
    return hasWork ? 0 : settings.operate.retryInterval;
  }
  if (cause !== 'joining timer') return 0;
  const { forwarding, leading, target } = joining;
  const hasWork =
    forwarding.pending.length + leading.unbound.length > 0 ||
    leading.job !== null ||
    target.durable.reservation !== null ||
    (target.durable.cluster !== 0 && !target.durable.voted);
  return hasWork ? 0 : Math.min(settings.join.retryInterval, settings.join.stepTimeout);
}
