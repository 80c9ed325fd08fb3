import { REDIRECT_TO_ERROR, NO_RESPONSE, isSuccess } from '../flow/step.ts';
import type { ActorName } from '../lab/actor.ts';
import type { Outcome } from '../lab/experiment.ts';
import { userOf } from '../plan/variants.ts';
import { resourceOf } from '../probes/footprint.ts';
import { middlewareAlias } from './aliases.ts';
import { describeAll, differencesOf } from './differences.ts';
import type { Difference } from './differences.ts';
import { areSame } from './effects.ts';
import type { Effects } from './effects.ts';
import type { Evidence } from './evidence.ts';
import { crashId } from './finding.ts';
import type { CheckFinding } from './finding.ts';
import { formatValue, maskedAs } from './format-values.ts';
import { HARM, areHarmlessLeftovers, filterSignificant, harmOf, isToggle } from './harm.ts';
import { raceFinding, staleReads } from './race-finding.ts';
import type { Race } from './race-finding.ts';
import { fieldOf, findSharedField } from './responses.ts';

const BOTH: readonly ActorName[] = ['A', 'B'];
const CREATED = 201;

/** A result that an interleaving may have. */
interface Allowed {
  readonly effects: Effects;
  readonly statuses: Outcome['statuses'];
  /** The only request that it has, if the other one was refused. */
  readonly alone?: ActorName;
}

/** Whether the service has crashed in an experiment, or has left a request without a response. */
export function endsBadly({ crash, statuses }: Outcome): boolean {
  return crash !== null || Object.values(statuses).includes(NO_RESPONSE);
}

/**
 * Compares an interleaving with the serial orders. It may also end as if a refused request had not been sent. Returns null if nothing is
 * wrong.
 */
export function evaluateRace(evidence: Evidence, race: Race): CheckFinding | null {
  const { outcome, serial, schedule } = race;
  const { route } = evidence.subjects[schedule.first];
  const orders = [serial.AB, serial.BA];
  const failure = (id: string, kind: CheckFinding['kind'], harm: number, state = ''): CheckFinding =>
    raceFinding(evidence, race, { id, kind, harm, describe: (of) => (of === outcome ? state : '') });
  if (orders.some(endsBadly)) return null;
  if (outcome.crash !== null)
    return failure(crashId(outcome.crash), 'crash', HARM.crash, `the service exits: ${outcome.crash.error}`);
  if (Object.values(outcome.statuses).includes(NO_RESPONSE))
    return failure(`hang ${route}`, 'hang', HARM.unavailable);
  if (outcome.hasOpenTransaction && !orders.some(({ hasOpenTransaction }) => hasOpenTransaction))
    return failure(
      `open-transaction ${route}`,
      'open-transaction',
      HARM.unavailable,
      'a transaction stays open',
    );
  return evaluateData(evidence, race);
}

function evaluateData(evidence: Evidence, race: Race): CheckFinding | null {
  const { outcome, serial, schedule } = race;
  const { effects, roles, subjects } = evidence;
  const { route } = subjects[schedule.first];
  const seen = effects(outcome);
  const refused = BOTH.filter((name) => !isSuccess(outcome.statuses[name]));
  const allowed: readonly Allowed[] = [
    ...[serial.AB, serial.BA].map((each) => ({ effects: effects(each), statuses: each.statuses })),
    ...refused
      .map((name) => (name === 'A' ? 'B' : 'A'))
      .map((alone) => ({ effects: effects(serial[alone]), statuses: serial[alone].statuses, alone })),
    ...(refused.length === 2 ? [{ effects: new Map(), statuses: {} }] : []),
  ];
  const agrees = ({ statuses }: Allowed): boolean =>
    BOTH.every((name) => isSuccess(statuses[name]) === isSuccess(outcome.statuses[name]));
  if (allowed.some((each) => agrees(each) && areSame(each.effects, seen)))
    return evaluateResponses(evidence, race);

  const isExcused = (difference: Difference): boolean =>
    refused.length > 0 && (roles.isCounter(difference) || isCountedFirst(evidence, race, difference));
  const [nearest] = allowed
    .map((each) => {
      const all = differencesOf(seen, each.effects).filter((difference) => !isExcused(difference));
      return { ...each, all, major: filterSignificant(all, roles), agrees: agrees(each) };
    })
    .sort(
      (x, y) =>
        x.major.length - y.major.length || Number(y.agrees) - Number(x.agrees) || x.all.length - y.all.length,
    );
  if (nearest === undefined) return null;
  const { all, major, alone } = nearest;
  if (major.length === 0 && !nearest.agrees) {
    // What a DELETE wanted is gone anyway.
    const promisesTwice =
      refused.length === 0 &&
      BOTH.every((name) => subjects[name].request.method !== 'DELETE') &&
      !isAboutIgnoredData(evidence, race);
    const harm = promisesTwice && !isDoubleClick(evidence, outcome) ? HARM.bothSucceed : HARM.minor;
    const finding = raceFinding(evidence, race, { id: `race ${route} (status)`, kind: 'race', harm });
    return promisesTwice ? doubtful(finding) : finding;
  }
  const ofResponses = major.length === 0 ? evaluateResponses(evidence, race) : null;
  if (all.length === 0 || (ofResponses?.harm ?? 0) > 0) return ofResponses;
  const differences = major.length > 0 ? major : all;
  // The differences from the nearest order may be how the other order ends, as in a write skew.
  const hidesOther = (order: Outcome): boolean =>
    describeAll(differences, effects(order)) === describeAll(differences, seen);
  const ofOther = [serial.AB, serial.BA]
    .filter(hidesOther)
    .flatMap((order) => differencesOf(seen, effects(order)).slice(0, 1));
  const shown = [...differences.slice(0, 2), ...ofOther, ...differences.slice(2)];
  const isHarmless =
    refused.length > 0 &&
    areHarmlessLeftovers(major, seen, [nearest.effects, effects(serial.A), effects(serial.B)]);
  const hasOnlyExtraRows = major.every(({ kind }) => kind === 'extra rows');
  const defaultHarm = !hasOnlyExtraRows
    ? HARM.lostUpdate
    : refused.length > 0
      ? HARM.leftover
      : HARM.duplicate;
  const isToggledOnce = isDoubleToggle(evidence, race);
  const finding = raceFinding(evidence, race, {
    id: `race ${route} (${differences[0]?.table})`,
    ...middlewareAlias('race', differences, roles.isMiddleware),
    kind: 'race',
    harm: isHarmless || isToggledOnce ? HARM.minor : harmOf(major, defaultHarm),
    describe: (of) => describeAll(shown, of === outcome ? seen : effects(of)),
    differences,
    ...(alone !== undefined && { alone }),
  });
  return major.length > 0 ? doubtful(finding) : finding;
}

/** Evaluates an interleaving whose data are right. */
function evaluateResponses(evidence: Evidence, race: Race): CheckFinding | null {
  const { subjects } = evidence;
  const { outcome, serial, schedule } = race;
  const { statuses, calls } = outcome;
  const orders = [serial.AB, serial.BA];
  const failed = BOTH.find(
    (name) =>
      (statuses[name] ?? 0) >= 500 &&
      statuses[name] !== REDIRECT_TO_ERROR &&
      orders.every((each) => (each.statuses[name] ?? 0) < 500),
  );
  if (failed !== undefined) {
    const isDeadlock = calls.some(({ isError, result }) => isError && /deadlock/i.test(result ?? ''));
    const harm = isDeadlock ? HARM.deadlock : HARM.minor;
    return doubtful(
      raceFinding(evidence, race, { id: `race ${subjects[failed].route} (500)`, kind: 'race', harm }),
    );
  }
  const areServed = [outcome, ...orders].every((each) =>
    BOTH.every((name) => isSuccess(each.statuses[name])),
  );
  if (areServed && areBothRedirectedAsFirst(race))
    return doubtful(
      raceFinding(evidence, race, {
        id: `race ${subjects[schedule.first].route} (redirect)`,
        kind: 'race',
        harm: HARM.minor,
        describe: ({ locations }) => `the responses redirect to ${locations?.A} and ${locations?.B}`,
      }),
    );
  const field =
    areServed && subjects.A.route === subjects.B.route ? findSharedField(outcome, orders) : undefined;
  if (field === undefined) return null;
  return doubtful(
    raceFinding(evidence, race, {
      id: `race ${subjects[schedule.first].route} (response)`,
      kind: 'race',
      // Any other response may just report a shared state, such as the number of likes after both requests.
      harm: BOTH.every((name) => statuses[name] === CREATED) ? HARM.bothSucceed : HARM.minor,
      describe: (of) =>
        `the responses have ${field} ${fieldOf(of, field)
          .map((value) => formatValue(maskedAs(field, value ?? 'null')))
          .join(' and ')}`,
    }),
  );
}

/** Whether both requests are redirected like the first in a sequence, where the second always gets another target. */
function areBothRedirectedAsFirst({ outcome, serial: { AB, BA } }: Race): boolean {
  const { A: first, B: second } = AB.locations ?? {};
  const dependsOnOrder = first !== second && BA.locations?.B === first && BA.locations?.A === second;
  return first !== undefined && dependsOnOrder && BOTH.every((name) => outcome.locations?.[name] === first);
}

function doubtful(finding: CheckFinding): CheckFinding {
  return finding.harm === HARM.minor ? { ...finding, isDoubtful: true } : finding;
}

/** Whether one client has sent the same request twice. Only the user knows whether a second success then does harm. */
function isDoubleClick({ subjects: { A, B } }: Evidence, { statuses }: Outcome): boolean {
  const [a, b] = [A.request, B.request];
  // Without credentials, the same request may come from two users. That matters if something was created for each.
  const mayBeTwoUsers = userOf(a) === '' && statuses.A === CREATED;
  return !mayBeTwoUsers && userOf(a) === userOf(b) && a.path === b.path && a.body === b.body;
}

/**
 * Whether a toggle has been sent twice, and applied once. That is as likely to be what its user wanted. The credentials
 * may differ, as with two sessions: the serial order shows that both requests operate the same toggle.
 */
function isDoubleToggle({ subjects, effects }: Evidence, { outcome, serial }: Race): boolean {
  const once = effects(serial.A);
  const [a, b] = [subjects.A.request, subjects.B.request];
  const isSame = a.method === b.method && a.path === b.path && a.body === b.body;
  return isSame && areSame(effects(outcome), once) && isToggle(once, effects(serial.AB));
}

/** Whether every stale read of a race is in a table that the user has excluded, or one of whose columns is excluded. */
function isAboutIgnoredData({ ignored }: Evidence, race: Race): boolean {
  const names = ignored.flatMap((name) => name.toLowerCase().split('.'));
  const { calls } = race.outcome;
  const stale = [...staleReads(race).keys()];
  // The results of SQLite's statements are unknown, so there every read of a written table may be stale.
  const written = calls.flatMap(({ writes }) => writes);
  const suspects =
    stale.length > 0 ? stale : calls.filter(({ reads }) => reads.some((table) => written.includes(table)));
  return suspects.length > 0 && suspects.every(({ reads }) => reads.some((table) => names.includes(table)));
}

/**
 * Whether a difference is in a key with an expiry that a refused request has written with its first call, and that is
 * as after both requests in sequence. That is how a rate limit counts, before anything is decided.
 */
function isCountedFirst(
  { effects }: Evidence,
  { outcome, serial }: Race,
  { table, data, expires }: Difference,
): boolean {
  const resource = resourceOf({ table, kind: data });
  const startsThere = (name: ActorName): boolean =>
    outcome.calls.find(({ by }) => by === name)?.writes.includes(resource) === true;
  const isAsIn = (order: Outcome): boolean =>
    differencesOf(effects(outcome), effects(order)).every((each) => each.table !== table);
  return (
    expires &&
    BOTH.every((name) => isSuccess(outcome.statuses[name]) || startsThere(name)) &&
    (isAsIn(serial.AB) || isAsIn(serial.BA))
  );
}
