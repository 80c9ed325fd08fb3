import type { Micros, NodeId } from '../../process/process.ts';
import type { HeartbeatSettings } from '../settings.ts';
import { PROMPT_DELAY } from './average-delay.ts';
import type { LeaderReport, LeaderView, StatusHeartbeat } from './status-state.ts';

/*
 * A leader's view overrules a controller's own heartbeats, so that all lists agree in a partial partition. But each
 * status in it counts only as long as its evidence does, so that no loss or change of a leader delays a list.
 */

/** The value of {@link LeaderReport.endsAt} for a status that does not count. */
const ENDED: Micros = -1;

/** The time by which one heartbeat may overtake another. A longer gap between two shows that one is lost. */
const MAX_JITTER: Micros = 200_000;

/** The time within which a list shows a change (requirement S1.6). */
const CONVERGENCE: Micros = 3_000_000;

/** A heartbeat of a leader with a lease. */
type LeaderHeartbeat = StatusHeartbeat & { readonly view: LeaderView };

/** What a controller knows of its link to a leader. */
export interface LeaderLink {
  /** The local time until which the leader counts as reachable. */
  readonly reachableUntil: Micros;
  /** The average delay of a link that has never been prompt, or else 0. */
  readonly delay: Micros;
}

/** Returns the time that a heartbeat and its echo take over a prompt link, including the wait for each to be sent. */
export function roundOf(settings: HeartbeatSettings): Micros {
  return 2 * (settings.interval + PROMPT_DELAY);
}

/**
 * Returns the longest age of the heartbeat that a leader's "offline" may echo. It is a round. With the `delay` of a slow
 * network it grows, but only so far that a member that returns is listed in time if the leader is lost at that moment.
 */
function maxAgeOf(settings: HeartbeatSettings, delay: Micros): Micros {
  const waits = 2 * settings.interval;
  const timeout = settings.baseTimeout + (settings.dynamicAdjustment ? Math.floor(1.5 * delay) : 0);
  const safe = Math.max(CONVERGENCE, timeout) - waits - 2 * delay;
  return Math.max(roundOf(settings), delay > PROMPT_DELAY ? Math.min(waits + 3 * delay, safe) : 0);
}

/** Returns whether a heartbeat has a leader's view. */
export function hasView(message: StatusHeartbeat): message is LeaderHeartbeat {
  return message.view !== null;
}

/** Returns the leader's status of a node, or undefined if it has given none that still counts. */
export function reportedStatus({ view, endsAt }: LeaderReport, node: NodeId): boolean | undefined {
  return (endsAt[node] ?? ENDED) === ENDED ? undefined : view.online[node];
}

/**
 * Returns the report after a heartbeat with a view.
 *
 * "Online" ends with the leader's own proof of life. The evidence for "offline" is a whole round in which this controller
 * has had every heartbeat of the leader: a leader that has just come back, or whose link flaps, cannot hear the others.
 * It outlasts a lost heartbeat, but ends as soon as the leader no longer echoes this controller promptly.
 * A leader's TCP connections resume at different times, so a member that it has just heard again gets a second round.
 */
export function reportOfHeartbeat(
  previous: LeaderReport | null,
  from: NodeId,
  message: LeaderHeartbeat,
  { reachableUntil, delay }: LeaderLink,
  settings: HeartbeatSettings,
  now: Micros,
): LeaderReport {
  const { view, validFor, sentAt, echo } = message;
  const earlier = previous?.from === from ? previous : null;
  const round = roundOf(settings);
  const maxAge = maxAgeOf(settings, delay);
  const isPrompt = now - echo < maxAge;
  const { since: first = sentAt, last = sentAt } = earlier?.contact ?? {};
  const since = follows(sentAt, last, settings) ? first : sentAt;
  const contact = isPrompt ? { since, last: sentAt } : null;
  // The heartbeat was sent after those that it echoes, however long a link has held it up since.
  const sentAfter = Math.max(echo, message.latest + Math.max(message.held, 0));
  const hasRound = isPrompt && sentAt - since >= round;
  const roundEndsAt = hasRound ? sentAfter + settings.baseTimeout : (earlier?.roundEndsAt ?? ENDED);
  const offlineUntil = (id: NodeId): Micros =>
    hasRound || (earlier !== null && reportedStatus(earlier, id) === false)
      ? Math.min(roundEndsAt, echo + maxAge)
      : ENDED;
  const endsAt = view.online.map((online, id) => {
    const isReturning = online === false && (validFor?.[id] ?? 0) > 0 && sentAt - since < 2 * round;
    if (online === undefined || isReturning) return ENDED;
    const end = Math.min(online ? sentAfter + (validFor?.[id] ?? 0) : offlineUntil(id), reachableUntil);
    return end > now ? end : ENDED;
  });
  return { from, view, endsAt, contact, roundEndsAt };
}

/** Returns the report after a heartbeat that a newer view has overtaken. Its view is stale, but it was not lost. */
export function reportOfOvertakenHeartbeat(
  previous: LeaderReport | null,
  from: NodeId,
  { sentAt }: StatusHeartbeat,
  settings: HeartbeatSettings,
): LeaderReport | null {
  if (previous?.from !== from || previous.contact === null) return previous;
  const { since, last } = previous.contact;
  if (sentAt <= last || !follows(sentAt, last, settings)) return previous;
  return { ...previous, contact: { since, last: sentAt } };
}

/** Returns whether a heartbeat is the leader's latest, and has only been overtaken by a sync response with an equal view. */
export function confirms(
  report: LeaderReport | null,
  from: NodeId,
  { view, sentAt }: StatusHeartbeat,
): boolean {
  if (report?.from !== from || report.contact === null || sentAt <= report.contact.last) return false;
  const { term, online } = report.view;
  return (
    view?.term === term &&
    view.online.length === online.length &&
    online.every((is, id) => is === view.online[id])
  );
}

/** Returns whether a sender's heartbeat at `sentAt` is the next one after its heartbeat at `last`. */
function follows(sentAt: Micros, last: Micros, settings: HeartbeatSettings): boolean {
  return sentAt - last < settings.interval + MAX_JITTER;
}

/**
 * Returns the report after a sync response. That has no evidence, so it only withdraws the statuses that it contradicts,
 * until the next heartbeat.
 */
export function reportOfSyncResponse(
  previous: LeaderReport | null,
  from: NodeId,
  view: LeaderView,
): LeaderReport {
  if (previous?.from !== from) return { from, view, endsAt: [], contact: null, roundEndsAt: ENDED };
  if (previous.view === view) return previous;
  const endsAt = previous.endsAt.map((end, id) =>
    view.online[id] === previous.view.online[id] ? end : ENDED,
  );
  return { ...previous, view, endsAt };
}

/** Returns the local time at which the next status of a report ends, or Infinity. */
export function nextEndOf(report: LeaderReport | null): Micros {
  let next = Infinity;
  if (report !== null) for (const end of report.endsAt) if (end !== ENDED && end < next) next = end;
  return next;
}

/** Returns the report without the statuses that have ended. */
export function withoutEndedStatuses(report: LeaderReport | null, now: Micros): LeaderReport | null {
  if (report === null || nextEndOf(report) > now) return report;
  return { ...report, endsAt: report.endsAt.map((end) => (end > now ? end : ENDED)) };
}
