import type { AnyForm, CommonScenario, Obligations, PropertyInfo, SystemInput } from '../../sim/index.ts';
import { isObjective } from '../../sim/index.ts';
import type { ScenarioChanges } from '../backend/simulation-backend.ts';
import { changesKey } from './set-keys.ts';

/** Where a scenario comes from: `default` and `built-in` ship with Lockstep, and in `drawn` a gate generates the faults. */
export type ScenarioSource = 'user' | 'drawn' | 'built-in' | 'default';

/** What the runs of a scenario must show. */
export interface ScenarioObligations {
  /** The ids of the properties that a campaign must exercise. */
  readonly required: readonly string[];
  /** Returns the obligations of one run. */
  ofRun(input: SystemInput): Obligations;
}

/**
 * Derives the obligations from what the user has written: properties, objectives, faults and a configuration. Every
 * command and gate gets them from here. `checked` has the properties that the runs check. A substitute for the default
 * scenario is complete only if it exercises the documented properties, whether or not its own list has them.
 */
export function scenarioObligations(
  scenario: CommonScenario,
  source: ScenarioSource,
  changes: ScenarioChanges,
  form: AnyForm,
  checked: readonly PropertyInfo[],
  isSubstitute = false,
): ScenarioObligations {
  const { config, keys = [], properties: named, requiresComplete = false } = changes;
  const infos = form.required(scenario, named).flatMap((id) => checked.find((each) => each.id === id) ?? []);
  const idsOf = (matches: (info: PropertyInfo) => boolean): string[] =>
    infos.filter(matches).map(({ id }) => id);
  const byOptions = idsOf((info) => isObjective(info) || named?.includes(info.id) === true);
  const isOwn = (key: string): boolean =>
    source === 'user' || source === 'drawn' || changesKey(keys, key, form);

  // A scenario's list applies only to its own configuration. Another may, for example, promise no bound.
  const isReconfigured =
    changesKey(keys, form.editing?.optionKeys?.config, form) || (source === 'default' && config !== null);
  const keepsList = !isReconfigured || form.extendsSystem !== undefined || changesKey(keys, 'exercise', form);
  const required = keepsList ? idsOf(() => true) : byOptions;
  // The list of a built-in scenario is what its campaigns reach, which nobody has asked of a single seed.
  const ofOneRun = isOwn('exercise') || requiresComplete ? required : byOptions;
  const promised = isSubstitute ? checked : config === null ? [] : infos;
  const expected = promised.flatMap(({ id, tier }) =>
    tier === 'documented' && !ofOneRun.includes(id) ? id : [],
  );
  const stated = isOwn('faults') ? listed(scenario, 'faults', 'fault') : new Set();
  const operations = listed(scenario, 'operations', 'body');
  // A shrunk scenario lists what its seed has drawn, which a correct cluster may have to skip.
  const acceptance: unknown =
    isOwn('acceptance') && !scenario.shrunkWith && Reflect.get(scenario, 'acceptance');
  const scope = form.scopeOf?.(scenario);
  // What a gate draws can replace the system's faults.
  const definition = scope && source === 'drawn' ? { ...scope, generatesFaults: false } : scope;
  return {
    required,
    ofRun: ({ plan }) => ({
      required: ofOneRun,
      ...(definition && { definition }),
      ...(expected.length > 0 && { expected }),
      ...(source === 'drawn' && { faults: 'some' }),
      ...(stated.size > 0 && {
        faults: plan.faults.flatMap(({ fault }, position) => (stated.has(fault) ? [position] : [])),
      }),
      ...(operations.size > 0 && {
        operations: plan.requests.flatMap(({ body }, position) => (operations.has(body) ? [position] : [])),
      }),
      ...(Array.isArray(acceptance) && acceptance.length > 0 && { acceptance: acceptance as string[] }),
    }),
  };
}

/** Returns one field of each item that a scenario lists under a key. A plan has the same objects. */
function listed(scenario: CommonScenario, key: string, field: string): ReadonlySet<unknown> {
  const list: unknown = Reflect.get(scenario, key);
  const items: readonly unknown[] = Array.isArray(list) ? list : [];
  return new Set(
    items.flatMap((item): unknown[] =>
      item instanceof Object && field in item ? [Reflect.get(item, field)] : [],
    ),
  );
}
