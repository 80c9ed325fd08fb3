import { isObjective, sumOfExcused } from '../../sim/index.ts';
import type { ExcusedChecks, PropertyInfo, PropertyResult } from '../../sim/index.ts';
import { mergeOptional } from '../../sim/primitives/values/group-by.ts';
import type { Seed } from '../seed.ts';
import type { CampaignProperty } from './campaign-coverage.ts';

/** The counts of one property over the runs so far. */
export interface PropertyTally extends Pick<
  CampaignProperty,
  | 'exercised'
  | 'runs'
  | 'undecidedRuns'
  | 'firstUndecided'
  | 'excused'
  | 'firstExempt'
  | 'exemption'
  | 'derivedBound'
> {
  readonly violated: boolean;
  /** Set if some run has reached the property without exercising it. */
  readonly isWaived?: true;
  /** Why the checks of some run could not have failed. */
  readonly couldNotFail?: string;
}

/** Which properties a campaign or a gate checks, and which of them it must exercise. */
export interface CheckedProperties {
  readonly properties: readonly Pick<PropertyInfo, 'id' | 'kind' | 'requirements' | 'objective'>[];
  readonly required: readonly string[];
  /** Whether this is one shard, which need not exercise anything by itself. Default: false. */
  readonly isPart?: boolean;
}

const NOT_EXERCISED: PropertyTally = { exercised: 0, runs: 0, violated: false };

/** Sums up the results of the properties over runs, which must arrive in order. */
export class PropertyTallies {
  private readonly byId = new Map<string, PropertyTally>();

  constructor(ids: readonly string[] = []) {
    for (const id of ids) this.byId.set(id, NOT_EXERCISED);
  }

  /** The serialisable state, which {@link PropertyTallies.append} takes. */
  get state(): readonly (readonly [string, PropertyTally])[] {
    return [...this.byId];
  }

  /** Counts the next run. A generated input has no seed. */
  add(results: readonly PropertyResult[], seed?: Seed): void {
    for (const { id, exercised, status, undecided, remedy, excused, derivedBound, ...others } of results) {
      const { isWaived, exemption, couldNotFail } = others;
      this.merge(id, {
        exercised,
        runs: exercised > 0 ? 1 : 0,
        violated: status === 'violated',
        ...(isWaived && { isWaived }),
        ...(couldNotFail !== undefined && { couldNotFail }),
        ...(undecided !== undefined && {
          undecidedRuns: 1,
          firstUndecided: {
            ...(seed !== undefined && { seed }),
            reason: undecided,
            ...(remedy !== undefined && { remedy }),
          },
        }),
        ...(excused && { excused: excused.map((each) => withSeed(each, seed)) }),
        ...(derivedBound && {
          derivedBound: { ...derivedBound, ...(seed !== undefined && { seed }), runs: 1 },
        }),
        ...(excused && seed !== undefined && { firstExempt: seedsOfExemptions(excused, seed) }),
        ...(exemption !== undefined && { exemption }),
      });
    }
  }

  /** Merges the state of the next runs. */
  append(state: PropertyTallies['state']): void {
    for (const [id, tally] of state) this.merge(id, tally);
  }

  /** Returns the result of each checked property, and of each required one that is not checked. */
  results({ properties, required, isPart = false }: CheckedProperties): CampaignProperty[] {
    const checked = new Set(properties.map(({ id }) => id));
    const unchecked = required
      .filter((id) => !checked.has(id))
      .map((id) => ({ id, kind: 'always', requirements: [] }) as const);
    return [...properties, ...unchecked].map((info) => {
      const { id, requirements, kind } = info;
      const { violated, isWaived, exemption, couldNotFail, ...counts } = this.byId.get(id) ?? NOT_EXERCISED;
      const status = violated ? 'violated' : counts.exercised > 0 ? 'held' : 'not-exercised';
      const isOpen = counts.undecidedRuns !== undefined;
      return {
        id,
        requirements,
        kind,
        status,
        ...(status === 'not-exercised' &&
          couldNotFail !== undefined &&
          !isPart && { undecidedRuns: 1, firstUndecided: { reason: couldNotFail } }),
        ...counts,
        // Having nothing to inspect lifts the requirement, and being undecided does not.
        required: required.includes(id)
          ? counts.runs > 0 || isOpen || isWaived !== true
          : isOpen && isObjective(info) && !isPart,
        ...(status === 'not-exercised' && exemption !== undefined && { exemption }),
      };
    });
  }

  private merge(id: string, more: PropertyTally): void {
    const before = this.byId.get(id) ?? NOT_EXERCISED;
    const undecidedRuns = (before.undecidedRuns ?? 0) + (more.undecidedRuns ?? 0);
    const derivedBound = mergeOptional(before.derivedBound, more.derivedBound, (a, b) => ({
      ...(b.bound > a.bound ? b : a),
      runs: a.runs + b.runs,
    }));
    this.byId.set(id, {
      // Of all other fields, the first value remains.
      ...more,
      ...before,
      exercised: before.exercised + more.exercised,
      runs: before.runs + more.runs,
      violated: before.violated || more.violated,
      ...(undecidedRuns > 0 && { undecidedRuns }),
      ...(more.excused && { excused: sumOfExcused([...(before.excused ?? []), ...more.excused]) }),
      ...(more.firstExempt && { firstExempt: { ...more.firstExempt, ...before.firstExempt } }),
      ...(derivedBound && { derivedBound }),
    });
  }
}

function withSeed(excused: ExcusedChecks, seed: Seed | undefined): ExcusedChecks {
  return excused.longestMs === undefined || seed === undefined
    ? excused
    : { ...excused, seedOfLongest: seed };
}

function seedsOfExemptions(excused: readonly ExcusedChecks[], seed: Seed): Record<string, Seed> {
  return Object.fromEntries(
    excused.flatMap(({ effect, cause }) => (effect === 'exempt' ? [[cause, seed]] : [])),
  );
}
