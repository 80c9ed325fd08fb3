import { NO_RESPONSE, TOO_MANY_REQUESTS, isSuccess } from '../flow/step.ts';
import { isNamed } from '../lab/actor.ts';
import type { Call, CallFault } from '../lab/actor.ts';
import type { Outcome } from '../lab/experiment.ts';
import { resourceOf } from '../probes/footprint.ts';
import { middlewareAlias } from './aliases.ts';
import { selectReportedCalls } from './calls/reported-calls.ts';
import { defectOf, inTransaction } from './defect.ts';
import { describeAll, differencesOf } from './differences.ts';
import type { Difference } from './differences.ts';
import { areSame } from './effects.ts';
import type { Effects } from './effects.ts';
import type { Evidence } from './evidence.ts';
import { crashId, interruptionLabel, responsesOf } from './finding.ts';
import type { CheckFinding, ComparedOutcome } from './finding.ts';
import { HARM, areHarmlessLeftovers, filterSignificant, harmOf, isToggle } from './harm.ts';
import { soundsUnimportant } from './names.ts';
import { describeBody } from './responses.ts';
import { hasOnlySpentToken, isIssuedToken } from './tokens.ts';

/** The outcomes of a request with a fault, and of the client's retry, which is `B`. */
export interface Interrupted {
  readonly fault: CallFault;
  /** How often the fault was injected in a row. */
  readonly times: number;
  readonly outcome: Outcome;
  /** The outcome of the retry, or null if the interrupted request has succeeded. */
  readonly retried: Outcome | null;
}

/** The outcomes of a request that is sent once, and twice. */
export interface Undisturbed {
  readonly once: Outcome;
  readonly twice: Outcome;
}

/**
 * Evaluates an interrupted request. It must be either done or not done, and the service must keep working.
 */
export function evaluateInterruption(
  { subjects, roles, effects }: Evidence,
  interrupted: Interrupted,
  { once, twice }: Undisturbed,
): readonly CheckFinding[] {
  const { fault, times, outcome, retried } = interrupted;
  const { route } = subjects.A;
  const firstRound =
    times === 1
      ? outcome.calls
      : outcome.calls.slice(0, outcome.calls.findIndex((call) => call.fault !== null) + 1);
  const label = interruptionLabel(fault, times);
  const finding = (
    part: Pick<CheckFinding, 'id' | 'alias' | 'kind' | 'harm' | 'defect'>,
    differences: readonly Difference[],
    state?: string,
  ): CheckFinding => {
    const line = (name: string, of: Outcome, actor: 'A' | 'B', body = ''): ComparedOutcome => ({
      label: name,
      responses: responsesOf(of, [actor]),
      state: [describeAll(differences, effects(of)), part.kind === 'half-done' ? body : '']
        .filter((text) => text !== '')
        .join('; '),
    });
    const showsRetry =
      retried !== null &&
      (part.kind === 'half-done' || (part.kind === 'no-recovery' && !isSuccess(retried.statuses.B)));
    return {
      ...part,
      ...(part.kind === 'crash' && outcome.crash !== null && { cause: outcome.crash.mechanism }),
      title: route,
      expected: [line('undisturbed', once, 'A', describeBody(once, outcome))],
      seen: [
        { ...line(label, outcome, 'A', describeBody(outcome, once)), ...(state !== undefined && { state }) },
        ...(showsRetry ? [line('then retried', retried, 'B')] : []),
      ],
      calls: selectReportedCalls(firstRound, ({ writes }) => writes.length > 0, {
        others: twice.calls,
        state: describeAll(differences, effects(outcome)),
        differences,
      }),
      trigger: { fault, ...(times > 1 && { times }) },
    };
  };
  // The undisturbed request has the source lines of all calls, including those that the fault has prevented.
  const calls = twice.calls.filter(({ by }) => by === 'A');
  const failing = calls.findIndex((call) => isNamed(call, fault.at));
  const unavailable = (kind: 'hang' | 'open-transaction' | 'no-recovery', state?: string): CheckFinding =>
    finding(
      {
        id: `${kind} ${route}`,
        kind,
        harm: HARM.unavailable,
        defect: kind === 'hang' ? defectOf(kind) : inTransaction(kind, calls, failing),
      },
      [],
      state,
    );

  const found: CheckFinding[] = [];
  if (outcome.crash !== null)
    found.push(
      finding(
        { id: crashId(outcome.crash), kind: 'crash', harm: HARM.crash, defect: defectOf('crash') },
        [],
        `the service exits: ${outcome.crash.error}`,
      ),
    );
  else if (outcome.statuses.A === NO_RESPONSE) found.push(unavailable(times === 1 ? 'hang' : 'no-recovery'));
  else if (outcome.hasOpenTransaction && !once.hasOpenTransaction)
    found.push(unavailable('open-transaction', 'a transaction stays open'));

  const [seen, done] = [effects(outcome), effects(once)];
  const isRetryServed = isSuccess(retried?.statuses.B);
  const retryStatus = retried?.statuses.B ?? 200;
  // A change in an ignored table may be why the retry is refused.
  const isRefusedWithoutCause =
    outcome.changes.length === 0 && !isSuccess(retryStatus) && retryStatus !== TOO_MANY_REQUESTS;
  if (isRefusedWithoutCause || (seen.size === 0 && retryStatus <= 0))
    return [...found, unavailable('no-recovery')];
  if (areSame(seen, done) || (seen.size === 0 && retried !== null) || times > 1) return found;

  const after = retried === null ? seen : effects(retried);
  const isHealed = areSame(after, done) || (retried !== null && areSame(after, effects(twice)));
  const isFailed = retried !== null;
  const significant = (differences: readonly Difference[]): readonly Difference[] =>
    filterSignificant(differences, roles).filter((each) => !(isFailed && roles.isCounter(each)));
  const all = differencesOf(isHealed ? seen : after, done).filter(
    (each) => !(isFailed && roles.isCounter(each)),
  );
  if (all.length === 0) return found;
  // A middleware that saves the session can no longer change the response, whatever the route has put into it.
  const unsaved = outcome.calls.flatMap((call) =>
    call.fault !== null && call.isOfMiddleware === true ? call.writes : [],
  );
  const isMiddleware = (each: Difference): boolean =>
    roles.isMiddleware(each) || unsaved.includes(resourceOf({ table: each.table, kind: each.data }));
  // A stale cache entry with an expiry repairs itself, so it is minor after a failure of its server.
  const major = significant(all).filter((each) => !each.expires && !isMiddleware(each));
  const reported = major.length > 0 ? major : all;
  const isOnlyMail = major.every(({ data }) => data === 'mail');
  // A client of Redis sends a command again if its reply is lost, by default.
  const isResent = !isFailed && fault.kind === 'break-after' && major.every(({ data }) => data === 'redis');
  // The service has chosen to succeed without a record that nothing reads.
  const isOptional = (): boolean =>
    !isFailed && major.every((each) => each.kind === 'missing rows' && roles.isUnreadRecord(each));
  // The request has been done, and has failed only while it counted or wrote its log.
  const isDone = (): boolean => significant(differencesOf(seen, done)).length === 0;
  const hasSpentToken = isFailed && !isRetryServed && hasOnlySpentToken(subjects.A.request, outcome);
  const staying = significant(differencesOf(seen, new Map())).filter((each) => !isMiddleware(each));
  // A part of the failed request stays, although one transaction could hold it together with the part that is missing.
  const lacksTransaction =
    isFailed &&
    [major, staying].every((each) => each.some(({ data }) => data === 'sql')) &&
    !hasEffectBetweenWrites(calls, done);
  // A new row can be a harmless leftover. A changed one contradicts the others for good, unless the client retries.
  const contradicts =
    lacksTransaction &&
    staying.some(
      (each) =>
        each.data === 'sql' &&
        each.kind !== 'extra rows' &&
        !roles.isCounter(each) &&
        !soundsUnimportant(each),
    );
  const isMinor =
    (isHealed && !contradicts) ||
    isResent ||
    isDone() ||
    isOptional() ||
    (!isFailed || isRetryServed
      ? isOnlyMail || areHarmlessLeftovers(major, after, [done])
      : (isOnlyMail && fault.kind !== 'break-before') || hasSpentToken);
  const losesMail =
    isOnlyMail && isRetryServed && !isHealed && major.some(({ kind }) => kind === 'missing rows');
  // A key with an expiry may be a session or a lock, and not a cache entry. So may what the route has put into a session.
  const mayBeNeeded = (each: Difference): boolean => !roles.isCounter(each) && !roles.isMiddleware(each);
  const isDoubtful =
    losesMail ||
    hasSpentToken ||
    lacksTransaction ||
    (!isFailed &&
      (major.length > 0
        ? isOnlyMail || isResent
        : [...significant(all), ...all.filter(({ expires }) => expires)].some(mayBeNeeded)));
  const hasOnlyExtraRows = major.every(({ kind }) => kind === 'extra rows');
  const defaultHarm = !isFailed ? HARM.confirmedIncomplete : hasOnlyExtraRows ? HARM.leftover : HARM.halfDone;
  const harm = isMinor ? HARM.minor : harmOf(major, defaultHarm);
  // The report also shows one thing that was done and one that was left undone, besides the state after the
  // retry.
  const partial = differencesOf(seen, new Map());
  const context = [
    ...significant(differencesOf(seen, done)).slice(0, 1),
    ...[...significant(partial), ...partial].slice(0, 1),
  ].filter((each, at) => at === 0 || !reported.some(({ table }) => table === each.table));
  const described = new Map(
    [...reported.slice(0, 1), ...context, ...reported].map((each) => [each.describe(done), each]),
  );
  const isLostCommit = !isFailed && fault.kind === 'break-before' && calls[failing]?.ends === 'commit';
  const undone = failing < 0 ? calls.length : failing + Number(fault.kind !== 'break-before');
  const defect = isLostCommit
    ? inTransaction('ignored-commit', calls, failing)
    : defectOf(
        isFailed ? 'half-done' : 'ignored-error',
        reported.map(({ table }) => table),
        ...writesAround(calls, undone, partial),
      );
  return [
    ...found,
    finding(
      {
        defect,
        id: `half-done ${route}`,
        kind: 'half-done',
        harm,
        ...(isDoubtful && harm === HARM.minor && { isDoubtful }),
        ...middlewareAlias('half-done', reported, isMiddleware),
      },
      [...described.values()],
    ),
  ];
}

/** Whether a request sends a mail or changes a mock between two of its SQL writes. No transaction can undo that. */
function hasEffectBetweenWrites(calls: readonly Call[], done: Effects): boolean {
  const writing = (...kinds: readonly Difference['data'][]): ((call: Call) => boolean) => {
    const resources = [...done.values()].flatMap(({ table, data }) =>
      kinds.includes(data) ? resourceOf({ table, kind: data }) : [],
    );
    return ({ writes }) => writes.some((each) => resources.includes(each));
  };
  return calls
    .slice(calls.findIndex(writing('sql')), calls.findLastIndex(writing('sql')))
    .some(writing('mail', 'mock'));
}

/** Returns the last write that stays, and the first write or commit among the calls from `undone` on. */
function writesAround(
  calls: readonly Call[],
  undone: number,
  partial: readonly Difference[],
): readonly [Call | undefined, Call | undefined] {
  const stays = partial.map(({ table, data }) => resourceOf({ table, kind: data }));
  const writes = calls.slice(0, undone).filter((call) => call.writes.length > 0);
  return [
    writes.findLast((call) => call.writes.some((table) => stays.includes(table))) ?? writes.at(-1),
    calls.slice(undone).find((call) => call.writes.length > 0 || call.ends === 'commit'),
  ];
}

/**
 * Evaluates an idempotent request, which must have the same effects twice as once. Returns null if it has.
 */
export function evaluateRepetition(
  { subjects, roles, effects }: Evidence,
  { once, twice }: Undisturbed,
): CheckFinding | null {
  const [done, again] = [effects(once), effects(twice)];
  if (areSame(done, again)) return null;
  const { route } = subjects.A;
  const all = differencesOf(again, done);
  const major = filterSignificant(all, roles).filter(
    (each) => !each.expires && !roles.isCounter(each) && !roles.isMiddleware(each),
  );
  const reported = major.length > 0 ? major : all;
  // A second notification of a PUT is common, and often harmless. A second token of a login always is.
  const isHarmless = (each: Difference): boolean =>
    (each.kind === 'extra rows' && (each.data === 'mail' || each.data === 'redis')) ||
    (route.startsWith('PUT ') && isIssuedToken(each, twice));
  const isMinor = (/^(?:PUT|DELETE) /.test(route) && major.every(isHarmless)) || isToggle(done, again);
  return {
    id: `repeat ${route}`,
    ...middlewareAlias('repeat', reported, roles.isMiddleware),
    kind: 'repeat',
    defect: defectOf(
      'repeat',
      reported.map(({ table }) => table),
    ),
    title: route,
    harm: isMinor ? HARM.minor : harmOf(major, HARM.duplicate),
    ...(isMinor && major.some((each) => !isIssuedToken(each, twice)) && { isDoubtful: true }),
    expected: [{ label: 'sent once', responses: responsesOf(once), state: describeAll(reported, done) }],
    seen: [{ label: 'sent twice', responses: responsesOf(twice), state: describeAll(reported, again) }],
    calls: selectReportedCalls(twice.calls, ({ writes }) => writes.length > 0, {
      state: describeAll(reported, again),
      differences: reported,
    }),
    trigger: null,
  };
}
