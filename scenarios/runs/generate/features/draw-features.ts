import type { Micros, Streams } from '../../../../sim/index.ts';
import { FEATURE_NAMES } from '../../../input/file/scenario-keywords.ts';
import type { FeatureName } from '../../../input/file/scenario-keywords.ts';
import type { Scenario, ScenarioAction } from '../../../input/file/scenario.ts';
import type { GeneratedRun } from '../generated-run.ts';
import { ENVIRONMENT_FEATURES } from './environment-features.ts';
import type { Feature, FeatureContext, NodeCounts } from './feature.ts';
import { SETTING_FEATURES } from './setting-features.ts';
import { isRecord } from '../../../../sim/primitives/values/is-record.ts';

const FEATURES: Readonly<Record<FeatureName, Feature>> = { ...SETTING_FEATURES, ...ENVIRONMENT_FEATURES };

/** The features that a seed has drawn from a scenario's `chaos.features`. */
export interface DrawnFeatures {
  readonly names: readonly FeatureName[];
  /** The scenario with the keys of these features. */
  readonly scenario: Scenario;
  /** The time for which the episodes wait for the features' openings. */
  readonly openingLength: Micros;
}

/** Draws a seed's features. Each has its own streams, so a change to one leaves the draws of the others. */
export function drawFeatures(
  file: Scenario,
  streams: Streams,
  nodes: NodeCounts,
  duration?: Micros,
): DrawnFeatures {
  const names: FeatureName[] = [];
  let scenario = file;
  for (const name of offeredBy(file)) {
    const feature = FEATURES[name];
    const stream = streams.stream(`draw/features/${name}`);
    if (!stream.chance(file.chaos?.features?.[name] ?? 0)) continue;
    if (feature.fits?.(nodes, names, { scenario, duration }) === false) continue;
    names.push(name);
    scenario = withDefaults(scenario, feature.keys?.(nodes, stream));
    const replaced = feature.replacesKeys?.(scenario, names);
    if (replaced !== undefined) scenario = withDefaults(withDefaults(file, replaced), scenario);
  }
  const openingLength = Math.max(0, ...names.map((name) => FEATURES[name].opening?.length ?? 0));
  return { names, scenario, openingLength };
}

/** Returns the labels of the features that a seed has drawn, and of all that the scenario offers. */
export function featureLabels({ names, scenario }: DrawnFeatures): NonNullable<GeneratedRun['features']> {
  const labelOf = (name: FeatureName): string => FEATURES[name].label;
  return { drawn: names.map(labelOf), all: offeredBy(scenario).map(labelOf) };
}

/** Draws the features' actions for one part of the run. The result includes `context.earlier`. */
export function withFeatureActions(
  { names }: DrawnFeatures,
  part: 'opening' | 'chaos',
  context: FeatureContext,
): readonly ScenarioAction[] {
  return names.reduce((earlier, name) => {
    const generate = part === 'opening' ? FEATURES[name].opening?.actions : FEATURES[name].actions;
    const stream = context.streams.stream(`draw/features/${name}/${part}`);
    return generate === undefined ? earlier : [...earlier, ...generate({ ...context, earlier }, stream)];
  }, context.earlier);
}

function offeredBy({ chaos }: Scenario): readonly FeatureName[] {
  return FEATURE_NAMES.filter((name) => (chaos?.features?.[name] ?? 0) > 0);
}

/** Returns `stated` with the keys that only `defaults` has, at any depth. A list or a range is one value. */
function withDefaults<Value>(stated: Value, defaults: unknown): Value {
  if (stated === undefined) return defaults as Value;
  if (!isRecord(stated) || !isRecord(defaults)) return stated;
  const keys = Object.keys(defaults).sort();
  return {
    ...stated,
    ...Object.fromEntries(keys.map((key) => [key, withDefaults(stated[key], defaults[key])])),
  };
}
