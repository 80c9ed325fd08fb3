import type { RefusalSeries } from '../../sim/checks/property/claim.ts';
import { MINUTE, SECOND, withoutFaults } from '../../sim/index.ts';
import type { Claim, DefinedSystem, RunFindings, RunResult, SystemInput } from '../../sim/index.ts';
import type { Exchange } from '../../sim/runs/results/system-run.ts';

/*
 * A *control run* has the seed of a run that looks like a failure, and shows whether a correct system would do the same.
 *
 * To a correct service, a fault only decides which requests take effect. So a refusal is its own behaviour if it also comes
 * without faults: with all requests, as when a shop sells out; with only the granted ones, as when the request that creates a
 * resource is lost; or with those too whose response is lost. If it comes in none of these runs, the faults have damaged the
 * service, unless it ends when the run is given more time, as with a lease.
 */

/** Derives the input of a control run. */
export type Control = (input: SystemInput, system: DefinedSystem) => SystemInput;

type Observed = Pick<RunFindings, 'claims' | 'exchanges'> & { readonly result: RunResult };

/** It may wait for a recovery as long as the runs that the system generates. */
const prolonged: Control = ({ span: { chaos, recovery }, ...input }, system) => ({
  ...input,
  span: { ...system.generate(0, undefined, {}, true).span, chaos, recovery },
});

const faultless: Control = (input) => ({ ...withoutFaults(input, { kind: 'all' }), sparesMocks: true });

/** It also omits the requests that have failed since the first fault, apart from the suspect ones, those of the recovery, and optionally the uncertain ones. */
function withoutFailed(
  exchanges: readonly Exchange[],
  suspects: readonly RefusalSeries[],
  keepsUncertain: boolean,
): Control {
  const isKept = ({ at, groups, refusal, faultsEndAt, isUncertain }: Exchange): boolean =>
    refusal === null ||
    (keepsUncertain && isUncertain) ||
    faultsEndAt < 0 ||
    suspects.some(({ group, since }) => at >= since && groups.includes(group));
  const sent = exchanges.flatMap((each) => {
    const body = isKept(each) ? each.body : each.substitute;
    return body === undefined ? [] : { at: each.at, node: each.node, body };
  });
  return ({ plan, ...input }, system) => {
    const { chaos } = input.span;
    const requests = [
      ...sent.filter(({ at }) => at < chaos),
      ...plan.requests.filter(({ at }) => at >= chaos),
    ];
    return faultless({ ...input, plan: { ...plan, requests } }, system);
  };
}

/** The times after the planned end of a run at which a refused request is repeated. */
const REPETITIONS = [1, 2, 4, 8, 16].map((minutes) => minutes * MINUTE);

/** It keeps the faults, and repeats the last request of each series for as long as the system may take to recover. */
function repeating(exchanges: readonly Exchange[], suspects: readonly RefusalSeries[]): Control {
  const last = new Set(
    suspects.flatMap(({ group }) => exchanges.findLast(({ groups }) => groups.includes(group)) ?? []),
  );
  return (input, system) => {
    const { plan, span } = input.span.maxRecovery === undefined ? prolonged(input, system) : input;
    const times = REPETITIONS.map((delay) => span.recovery + delay).filter(
      (time) => time + MINUTE <= (span.maxRecovery ?? 0),
    );
    const again = times.flatMap((time) =>
      Array.from(last, ({ node, body }) => ({ at: span.chaos + time, node, body })),
    );
    const recovery = Math.max(span.recovery, ...times.map((time) => time + MINUTE));
    return {
      ...input,
      plan: { ...plan, requests: [...plan.requests, ...again] },
      span: { ...span, recovery },
    };
  };
}

/** Makes each suspicion of a run a failure, or drops it. One that its control runs cannot decide stays a gap. */
export async function withTestedSuspicions<O extends Observed>(
  outcome: O,
  runControl: (control: Control) => Promise<Observed> | undefined,
): Promise<O> {
  if (outcome.claims?.some(({ suspicion }) => suspicion !== undefined) !== true) return outcome;
  const runs = new Map<Control, Promise<Observed> | undefined>();
  const run = (control: Control) => runs.getOrInsertComputed(control, runControl);
  const afterWait: Claim[] = [];
  for (const claim of outcome.claims)
    afterWait.push(
      ...(claim.suspicion?.kind === 'prolonged' ? waited(claim, await run(prolonged)) : [claim]),
    );
  const [exchanges, suspects] = [outcome.exchanges ?? [], afterWait.flatMap(seriesOf)];
  const mixes = exchanges.some(({ isUncertain }) => isUncertain) ? [false, true] : [false];
  const controls = [faultless, ...mixes.map((each) => withoutFailed(exchanges, suspects, each))];
  const later = repeating(exchanges, suspects);
  const test = async (series: RefusalSeries): Promise<'own' | 'damage' | 'unknown'> => {
    const results = [];
    for (const control of controls) {
      const result = compared(series, await run(control));
      // What never succeeds with all requests and without faults was not broken by them.
      if (result.isAlike || (control === faultless && result.neverSucceeds)) return 'own';
      results.push(result);
    }
    if (series.mayEnd === true) {
      const since = (exchanges.at(-1)?.at ?? 0) + 1;
      const { serves, hasPassed } = compared({ ...series, since }, await run(later));
      if (serves || !hasPassed) return serves ? 'own' : 'unknown';
    }
    return results.every(({ lacksIt }) => lacksIt) && results.some(({ serves }) => serves)
      ? 'damage'
      : 'unknown';
  };
  const claims: Claim[] = [];
  for (const claim of afterWait) {
    const causes = [];
    for (const series of seriesOf(claim)) causes.push(await test(series));
    if (causes.includes('damage'))
      claims.push(confirmed(claim, 'but never came when that run was repeated without faults'));
    else if (causes.length === 0 || causes.includes('unknown')) claims.push(claim);
  }
  return { ...outcome, claims };
}

function seriesOf({ suspicion }: Claim): readonly RefusalSeries[] {
  return suspicion?.kind === 'without-faults' ? suspicion.series : [];
}

function confirmed(claim: Claim, how: string): Claim {
  return { ...claim, text: `${claim.text}, ${how}`, severity: 'failure' };
}

/** Returns what remains of a suspected outage after the prolonged run. */
function waited(claim: Claim, control: Observed | undefined): readonly Claim[] {
  if (control === undefined) return [claim];
  const { property, suspicion: { cause } = {} } = claim;
  const { violation, properties } = control.result;
  const successor = control.claims?.find(
    (each) => seriesOf(each).length > 0 && each.suspicion?.cause === cause,
  );
  if (successor !== undefined) return [successor];
  if (violation !== null && violation.property === property && violation.cause === cause)
    return [confirmed(claim, 'and which lasted when that run was prolonged')];
  const hasHeld = properties.some(({ id, status }) => id === property && status === 'held');
  return violation === null && hasHeld ? [] : [claim];
}

/** Counts the seconds in which these requests were sent, so that a burst is no longer than one request. */
export function secondsOf(requests: readonly Pick<Exchange, 'at'>[]): number {
  return new Set(requests.map(({ at }) => Math.floor(at / SECOND))).size;
}

/**
 * Says what the requests of a series have got in a control run. Where requests contend, the length of a row of refusals
 * varies by chance. So a row that is half as long as the series is alike, and one with a tenth of its length is negligible.
 */
function compared(
  { group, refusal, since, seconds = Infinity }: RefusalSeries,
  control: Observed | undefined,
) {
  const alike = control?.exchanges?.filter(({ groups }) => groups.includes(group)) ?? [];
  const grants = alike.filter((each) => each.refusal === null);
  const serves = grants.some(({ at }) => at >= since);
  /** The rows by the time of the success before them. Refusals before the first success have only waited for it. */
  const rows = [
    ...Map.groupBy(
      alike.filter((each) => each.refusal === refusal && each.at >= (grants[0]?.at ?? 0)),
      (each) => grants.findLast(({ at }) => at <= each.at)?.at ?? 0,
    ),
  ];
  // A row that begins with an upgrade is no evidence.
  const isAlike = rows.some(
    ([from, row]) =>
      (2 * secondsOf(row) >= seconds || (!serves && row.some(({ at }) => at >= since))) &&
      row.some(({ faultsEndAt }) => faultsEndAt <= from),
  );
  const hasPassed = control?.result.violation === null;
  const last = alike.at(-1);
  return {
    serves,
    hasPassed,
    isAlike: hasPassed && isAlike,
    neverSucceeds: hasPassed && last !== undefined && grants.length === 0,
    lacksIt:
      last !== undefined &&
      last.at >= since &&
      last.refusal !== refusal &&
      rows.every(([, row]) => 10 * secondsOf(row) <= seconds),
  };
}
