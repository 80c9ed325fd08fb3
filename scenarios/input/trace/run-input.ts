import type { TraceHeader } from '../../../sim/index.ts';
import type { GeneratedRun } from '../../runs/generate/generated-run.ts';
import { validateBounds } from './run-input-bounds.ts';
import { withCurrentIds } from '../../../sim/checks/property/property-selection.ts';
import type { PropertyNames } from '../../../sim/checks/property/property-selection.ts';
import { migrateRun } from './migrate-run.ts';
import { isRecord } from '../../../sim/primitives/values/is-record.ts';

/** The input of a cluster's run, with the selected properties. */
export interface RunInput {
  readonly generated: GeneratedRun;
  /** The ids of the properties to check instead of the scenario's, or null. */
  readonly selected: readonly string[] | null;
}

/**
 * The `configuration` of a trace's header: the input without the scenario, seed and plan, which the header
 * already has. The key `drawn` is part of the stored format.
 */
export interface TraceConfiguration {
  readonly system: typeof SYSTEM;
  readonly drawn: Omit<GeneratedRun, 'scenario' | 'seed' | 'plan'>;
  readonly selected: readonly string[] | null;
}

/** The name of the system in a trace, so that a trace of another system is rejected. */
const SYSTEM = 'raft-cluster';

/** Returns the `configuration` for the header of a run's trace. */
export function configurationOf(
  generated: TraceConfiguration['drawn'],
  selected: RunInput['selected'],
): TraceConfiguration {
  return { system: SYSTEM, drawn: generated, selected };
}

/**
 * Extracts the run's input from a trace's header. Returns an error message if it is of another system,
 * incomplete or out of bounds.
 */
export function runInputOf(
  { scenario, seed, plan, configuration }: TraceHeader,
  successors: readonly PropertyNames[] = [],
): RunInput | string {
  if (!isConfiguration(configuration)) return `the header's configuration is not one of a ${SYSTEM}`;
  const { drawn: generated, selected } = configuration;
  const excess = validateBounds(generated);
  if (excess !== null) return `the header's configuration cannot be run: ${excess}`;
  return {
    generated: migrateRun({ ...generated, scenario, seed, plan }, successors),
    selected: selected && withCurrentIds(selected, successors),
  };
}

const RECORDS = ['options', 'profile', 'span', 'clientSettings'];

function isConfiguration(value: unknown): value is TraceConfiguration {
  if (!isRecord(value) || value['system'] !== SYSTEM) return false;
  const { drawn: generated, selected } = value;
  if (!isRecord(generated) || !(selected === null || areTexts(selected))) return false;
  const { properties, upgradeFrom = '' } = generated;
  if (typeof upgradeFrom !== 'string') return false;
  return (
    RECORDS.every((name) => isRecord(generated[name])) && (properties === undefined || areTexts(properties))
  );
}

function areTexts(value: unknown): boolean {
  return Array.isArray(value) && value.every((item) => typeof item === 'string');
}
