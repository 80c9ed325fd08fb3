import { NO_RESPONSE, isSuccess } from '../flow/step.ts';
import { isNamed } from '../lab/actor.ts';
import type { ActorName, Call } from '../lab/actor.ts';
import type { Outcome } from '../lab/trial.ts';
import { resourceOf } from '../probes/footprint.ts';
import type { ProbeRun } from '../probes/probe.ts';
import { describeAll, differencesOf } from './differences.ts';
import type { Difference } from './differences.ts';
import { areSame } from './effects.ts';
import type { Effects } from './effects.ts';
import { crashId, responsesOf, selectReportedCalls } from './finding.ts';
import type { CheckFinding, ComparedOutcome, Schedule } from './finding.ts';
import { HARM, areLeftovers, harmOf, filterSignificant } from './harm.ts';

/** The outcomes of each request alone, and of both orders. */
export type SerialOutcomes = Readonly<Record<'A' | 'B' | 'AB' | 'BA', Outcome>>;

const BOTH: readonly ActorName[] = ['A', 'B'];

const usedBy = ({ reads, writes }: Call): readonly string[] => [...reads, ...writes];

/**
 * Compares an interleaving with the serial orders. It may also end as if a refused request had not been sent. Returns null if nothing is
 * wrong.
 */
export function judgeRace(
  run: ProbeRun,
  outcome: Outcome,
  serial: SerialOutcomes,
  schedule: Schedule,
): CheckFinding | null {
  const { statuses } = outcome;
  const seen = run.effects(outcome);
  const [a, b] = [run.subject('A'), run.subject('B')];
  const { route } = run.subject(schedule.first);
  const label = run.probe.instances === 2 ? 'on two instances' : 'concurrently';
  const finding = (
    part: Pick<CheckFinding, 'id' | 'kind' | 'harm'>,
    differences: readonly Difference[],
    state?: string,
  ): CheckFinding => {
    const line = (name: string, of: Outcome): ComparedOutcome => ({
      label: name,
      responses: responsesOf(of),
      state: describeAll(differences, of === outcome ? seen : run.effects(of)),
    });
    const [ab, ba] = [line('A, then B', serial.AB), line('B, then A', serial.BA)];
    const isSymmetric = ab.state === ba.state && (ab.responses === ba.responses || a === b);
    const paused = outcome.calls.find(
      (call) => call.by === schedule.first && isNamed(call, schedule.pauseAfter),
    );
    const differing = differences.map(({ table, data }) => resourceOf({ table, kind: data }));
    const written = outcome.calls.flatMap(({ writes }) => writes);
    const tables =
      differing.length === 0
        ? written
        : [...differing, ...(paused?.reads ?? []).filter((name) => written.includes(name))];
    return {
      ...part,
      title: `${a.route} and ${b.route}`,
      expected: isSymmetric ? [{ ...ab, label: 'in either order' }] : [ab, ba],
      seen: [{ ...line(label, outcome), ...(state !== undefined && { state }) }],
      calls: selectReportedCalls(
        outcome.calls,
        (call) => call === paused || usedBy(call).some((name) => tables.includes(name)),
      ),
      trigger: { schedule },
    };
  };
  const orders = [serial.AB, serial.BA];
  if (orders.some(({ crash, statuses: each }) => crash !== null || Object.values(each).includes(NO_RESPONSE)))
    return null;
  if (outcome.crash !== null)
    return finding(
      { id: crashId(outcome.crash), kind: 'crash', harm: HARM.crash },
      [],
      `the service exits: ${outcome.crash}`,
    );
  if (Object.values(statuses).includes(NO_RESPONSE))
    return finding({ id: `hang ${route}`, kind: 'hang', harm: HARM.unavailable }, []);
  if (outcome.hasOpenTransaction && !orders.some(({ hasOpenTransaction }) => hasOpenTransaction))
    return finding(
      { id: `open-transaction ${route}`, kind: 'open-transaction', harm: HARM.unavailable },
      [],
      'a transaction stays open',
    );

  const refused = BOTH.filter((name) => !isSuccess(statuses[name]));
  const allowed: { readonly effects: Effects; readonly statuses: Outcome['statuses'] }[] = [
    ...[...orders, ...refused.map((name) => serial[name === 'A' ? 'B' : 'A'])].map((each) => ({
      ...each,
      effects: run.effects(each),
    })),
    ...(refused.length === 2 ? [{ effects: new Map(), statuses: {} }] : []),
  ];
  const agrees = (other: Outcome['statuses']): boolean =>
    BOTH.every((name) => isSuccess(other[name]) === isSuccess(statuses[name]));
  const sameData = allowed.filter(({ effects }) => areSame(effects, seen));
  if (sameData.some((each) => agrees(each.statuses))) {
    const failed = BOTH.find(
      (name) => (statuses[name] ?? 0) >= 500 && orders.every((each) => (each.statuses[name] ?? 0) < 500),
    );
    return failed === undefined
      ? null
      : finding({ id: `race ${run.subject(failed).route} (500)`, kind: 'race', harm: HARM.minor }, []);
  }
  const [nearest] = allowed
    .map(({ effects, statuses: each }) => {
      const all = differencesOf(seen, effects);
      return { all, major: filterSignificant(all), agrees: agrees(each) };
    })
    .sort(
      (x, y) =>
        x.major.length - y.major.length || Number(y.agrees) - Number(x.agrees) || x.all.length - y.all.length,
    );
  const { all = [], major = [] } = nearest ?? {};
  if (major.length === 0 && nearest?.agrees === false) {
    // The data are as if one had been refused. That matters if a client was told that its own, different change was made.
    const isHarmless =
      a.route !== b.route ||
      a.request.body === b.request.body ||
      a.request.method === 'DELETE' ||
      refused.length > 0;
    return finding(
      { id: `race ${route} (status)`, kind: 'race', harm: isHarmless ? HARM.minor : HARM.bothSucceed },
      [],
    );
  }
  const reported = major.length > 0 ? major : all;
  const defaultHarm = major.some(({ kind }) => kind !== 'extra rows') ? HARM.lostUpdate : HARM.duplicate;
  const harm = refused.length > 0 && areLeftovers(major) ? HARM.minor : harmOf(major, defaultHarm);
  return finding({ id: `race ${route} (${reported[0]?.table})`, kind: 'race', harm }, reported);
}
