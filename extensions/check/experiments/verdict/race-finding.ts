import { abbreviateGenerated } from '../../../../platform/secrets/positions.ts';
import { maskWhole } from '../../../../platform/secrets/secrets.ts';
import { isSuccess } from '../flow/step.ts';
import { isNamed } from '../lab/actor.ts';
import type { ActorName, Call } from '../lab/actor.ts';
import type { Outcome } from '../lab/experiment.ts';
import { resourceOf } from '../probes/footprint.ts';
import { routeNameOf } from '../probes/probe.ts';
import { selectReportedCalls } from './calls/reported-calls.ts';
import { defectOf, inTransaction } from './defect.ts';
import type { Defect } from './defect.ts';
import type { Difference } from './differences.ts';
import type { Evidence } from './evidence.ts';
import { raceLabel, responsesOf } from './finding.ts';
import type { CheckFinding, ComparedOutcome, Schedule } from './finding.ts';
import { excerpt, firstDifference } from './format-values.ts';
import { omittedLock } from './omitted-lock.ts';

/** The outcomes of each request alone, and of both orders. */
export type SerialOutcomes = Readonly<Record<'A' | 'B' | 'AB' | 'BA', Outcome>>;

/** An interleaving, with the outcomes that it is compared with. */
export interface Race {
  readonly schedule: Schedule;
  readonly outcome: Outcome;
  readonly serial: SerialOutcomes;
}

/** The result of evaluating an interleaving that is wrong. */
interface RaceVerdict extends Pick<CheckFinding, 'id' | 'alias' | 'kind' | 'harm'> {
  /** Describes the relevant state after an experiment. */
  describe?(this: void, outcome: Outcome): string;
  /** How the data differ, if they do. */
  readonly differences?: readonly Difference[];
  /** The request whose outcome alone is nearest to that of the interleaving. */
  readonly alone?: ActorName;
}

/** Builds the finding for a verdict, with the calls that show its cause. */
export function raceFinding(
  { subjects, instances }: Evidence,
  race: Race,
  verdict: RaceVerdict,
): CheckFinding {
  const { outcome, serial, schedule } = race;
  const { id, alias, kind, harm, describe = () => '', alone, differences } = verdict;
  const line = (label: string, of: Outcome): ComparedOutcome => ({
    label,
    responses: responsesOf(of),
    state: describe(of),
  });
  const [ab, ba] = [line('A, then B', serial.AB), line('B, then A', serial.BA)];
  const isSymmetric = ab.state === ba.state && (ab.responses === ba.responses || subjects.A === subjects.B);
  const seen = line(raceLabel(instances), outcome);
  const needsAlone = alone !== undefined && [ab.state, ba.state].includes(seen.state);

  const written = outcome.calls.flatMap(({ writes }) => writes);
  const paused = outcome.calls.find(
    (call) => call.by === schedule.first && isNamed(call, schedule.pauseAfter),
  );
  const stale = staleReads(race);
  const known = [...stale.keys(), ...(paused === undefined ? [] : [paused])];
  // If neither a result nor a pause points to a read, any read of a written table may be the stale one.
  const decisive = (known.length > 0 ? known : outcome.calls).flatMap(({ reads }) => reads);
  const differing = differences?.map(({ table, data }) => resourceOf({ table, kind: data })) ?? written;
  const tables = [...differing, ...decisive.filter((name) => written.includes(name))];
  const isWanted = (call: Call): boolean =>
    call === paused || [...call.reads, ...call.writes].some((name) => tables.includes(name));
  // The defect lies between the paused request's first stale read and the write that relies on it. But if that
  // request holds a lock, it lies in the one that has not waited for the lock.
  const ofPaused = outcome.calls.filter(({ by }) => by === schedule.first);
  const suspect = ofPaused.find((call) => stale.has(call)) ?? paused ?? ofPaused.find(isWanted);
  const omitted = suspect && omittedLock(outcome.calls, suspect, (call) => stale.has(call));
  const blamed = omitted?.read.by ?? schedule.first;
  const remarks = new Map([...stale].filter(([{ by }]) => by === blamed));
  if (omitted !== undefined) remarks.set(omitted.lock, `takes a lock, which ${blamed} does not`);
  const defectFrom = (start?: Call): Defect => raceDefect(outcome.calls, start, differing, differences);
  const defect =
    omitted === undefined
      ? defectFrom(suspect)
      : {
          ...defectFrom(omitted.read),
          route: routeNameOf(subjects[blamed]),
          inLockHolder: defectFrom(suspect),
        };
  return {
    defect: kind === 'race' ? (ignoredCommit(outcome) ?? defect) : defectOf(kind),
    id,
    ...(alias !== undefined && { alias }),
    kind,
    harm,
    ...(outcome.crash !== null && { cause: outcome.crash.mechanism }),
    title: `${subjects.A.route} and ${subjects.B.route}`,
    expected: [
      ...(isSymmetric ? [{ ...ab, label: 'in either order' }] : [ab, ba]),
      ...(needsAlone ? [line(`only ${alone}`, serial[alone])] : []),
    ],
    seen: [seen],
    calls: selectReportedCalls(outcome.calls, (call) => call === omitted?.read || isWanted(call), {
      state: seen.state,
      differences: differences ?? [],
      remarks,
    }),
    trigger: { schedule },
  };
}

/** Describes the defect between a read and the write of the same request that relies on it. */
function raceDefect(
  calls: readonly Call[],
  start: Call | undefined,
  differing: readonly string[],
  differences: readonly Difference[] | undefined,
): Defect {
  const own = calls.filter(({ by }) => by === start?.by);
  const at = own.findIndex((call) => call === start);
  // A last write cannot be relied on. It has come too early, such as before the commit of the call that precedes it.
  const isLastWrite = at === own.findLastIndex(({ writes }) => writes.length > 0);
  const read = isLastWrite
    ? own.slice(0, at).findLast(({ reads, writes }) => reads.length + writes.length > 0)
    : start;
  const later = own.slice(isLastWrite ? at : at + 1).filter(({ writes }) => writes.length > 0);
  const write = later.find(({ writes }) => writes.some((table) => differing.includes(table))) ?? later[0];
  return defectOf('race', differences?.map(({ table }) => table) ?? write?.writes, read, write);
}

/** Describes the defect of a request that has reported success although the server has rejected its last commit. */
function ignoredCommit({ calls, statuses }: Outcome): Defect | undefined {
  for (const name of ['A', 'B'] as const) {
    const own = calls.filter(({ by }) => by === name);
    const at = own.findLastIndex(({ ends }) => ends === 'commit');
    if (own[at]?.isError === true && isSuccess(statuses[name]))
      return inTransaction('ignored-commit', own, at);
  }
  return undefined;
}

/** Finds the reads that return what they would before the other request, and not what they would after it. */
export function staleReads({ outcome, serial }: Race): ReadonlyMap<Call, string> {
  const remarks = new Map<Call, string>();
  for (const call of outcome.calls) {
    const { by, result, writes } = call;
    const other = by === 'A' ? 'B' : 'A';
    const sameIn = ({ calls }: Outcome): readonly Call[] =>
      calls.filter((each) => each.by === by && each.text === call.text);
    // One shape may serve many keys. So the text identifies a read, unless it has a value that differs in each run.
    const hasStableText = sameIn(serial[by]).length > 0;
    const resultIn = (order: Outcome): string | null =>
      (hasStableText
        ? sameIn(order)[sameIn(outcome).indexOf(call)]
        : order.calls.find((each) => each.by === by && isNamed(each, call))
      )?.result ?? null;
    const after = resultIn(serial[`${other}${by}` as 'AB' | 'BA']);
    if (writes.length > 0 || result === null || after === null || after === result) continue;
    if (result !== resultIn(serial[by])) continue;
    const [now = '', then = ''] = withoutEqualFields(result, after).map((text) =>
      abbreviateGenerated(maskWhole(text)),
    );
    const at = firstDifference(now, then);
    const later = then === now ? 'another value' : excerpt(then, at);
    remarks.set(call, `returns ${excerpt(now, at)}, but would return ${later} after ${other}`);
  }
  return remarks;
}

/** Leaves out the fields in which two results agree. They explain nothing, and one may be a password. */
function withoutEqualFields(...results: readonly [string, string]): readonly string[] {
  const rows = results.map((text) => text.replace(/^1 (?:row|document): /, '').split(', '));
  return rows.map((fields, side) =>
    fields
      .map((field, at) => (field === rows[1 - side]?.[at] ? '…' : field))
      .join(', ')
      .replace(/…(?:, …)+/g, '…'),
  );
}
