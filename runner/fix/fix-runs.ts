import type { Seed } from '../../reports/index.ts';
import { isObjective, mapNodes, nearbyInput } from '../../sim/index.ts';
import type { AnyForm, DefinedSystem, PropertyInfo, SystemInput, TimedFault } from '../../sim/index.ts';
import { withAddedFault } from '../../sim/debugging/shrink/added-fault.ts';
import {
  hasOtherLengths,
  lengthRangesOf,
  withOtherLength,
} from '../../sim/debugging/shrink/fault-lengths.ts';
import { retimed } from '../../sim/debugging/shrink/retime.ts';
import type { StoredFailure } from '../backend/simulation-backend.ts';
import { decodeOrigin } from './origin.ts';

/** A failure, as a trace or a shrunk scenario has stored it. */
interface FailureRecord {
  readonly property: PropertyInfo;
  /** Returns the stored run with another seed. */
  readonly inputOf: (seed: Seed) => SystemInput;
  /** The encoded origin, if the file has one. */
  readonly origin: string | undefined;
}

/** One series of runs in the check of a fix. Each run has its number as its seed. */
export interface RunSeries {
  readonly inputOf: (seed: Seed) => SystemInput;
  /** The ids of the properties to check, beside the built-in ones. */
  readonly selected: readonly string[];
  /** The name of its scenario, if that is not the stored run's. */
  readonly scenario?: string;
}

/** The percentage by which the intervals of the original plan vary. */
const ORIGINAL_SPREAD = 20;

/** Returns the runs that check the fix of a stored failure. `open` turns a series into runs. */
export function fixRuns<Runs>(
  { property, inputOf, origin: encoded }: FailureRecord,
  system: DefinedSystem,
  form: AnyForm,
  open: (series: RunSeries) => Runs,
): Pick<StoredFailure<Runs>, 'nearby' | 'origin'> {
  const selected = [property.id];
  const nearbyOf = (seed: Seed): SystemInput => nearbyInput(inputOf(seed), Number(seed));
  const nearby = open({ inputOf: nearbyOf, selected });
  if (encoded === undefined) return { nearby };
  const decoded = decodeOrigin(encoded, form);
  if (typeof decoded === 'string') return { nearby, origin: { obstacle: decoded } };

  const { input, origin, larger } = decoded;
  const lost = system.form === undefined ? missingReceiver(input, system) : undefined;
  if (lost !== undefined) return { nearby, origin: { obstacle: `there is no node '${lost}'` } };
  const scenario = `${origin.run.scenario}-original`;
  const promises = form
    .propertiesIn(input)
    .filter(({ id }) => decoded.selected?.includes(id) !== false)
    .map(({ id }) => id);
  // An objective is stated for its scenario's faults. In a form of its own, other fields can depend on the plan's times.
  const keepsTimes = isObjective(property) || system.form !== undefined;
  const variantOf = (seed: Seed): SystemInput =>
    keepsTimes ? { ...input, seed } : retimed(input, seed, ORIGINAL_SPREAD);
  const allowed = onNodesOf(inputOf(1), system, origin.allowed);
  function withRecovery(faulty: SystemInput): SystemInput {
    const { chaos, recovery } = faulty.span;
    if (property.kind !== 'eventually' && recovery === 0) return faulty;
    // Shrinking has cut the recovery to what the stored faults need.
    return { ...faulty, span: { ...input.span, chaos, recovery: Math.max(recovery, input.span.recovery) } };
  }
  const { lengths = lengthRangesOf([...origin.allowed, ...input.plan.faults]), rerun } = origin;
  const varied = (vary: (seed: Seed, number: number) => SystemInput): Runs =>
    open({ inputOf: (seed) => withRecovery(vary(seed, Number(seed))), selected });
  const nearbySeries = !isObjective(property) && {
    ...(allowed.length > 0 && { addedFault: varied((seed) => withAddedFault(nearbyOf(seed), allowed)) }),
    ...(larger.length > 0 && {
      largerClusters: varied((_, number) =>
        nearbyInput(larger[(number - 1) % larger.length] ?? input, number),
      ),
    }),
    ...(hasOtherLengths(inputOf(1), lengths) && {
      otherLengths: varied((seed, number) => withOtherLength(nearbyOf(seed), lengths, number)),
    }),
  };
  function generatedOf(seed: Seed): SystemInput {
    const generated = system.generate(seed);
    // With other settings, the system may not have the property.
    return form.propertiesIn(generated).some(({ id }) => id === property.id) ? generated : variantOf(seed);
  }
  const hasNewPlans = origin.isGenerated === true && !isObjective(property);
  return {
    nearby,
    origin: {
      original: open({ inputOf: () => input, selected: [...new Set([...selected, ...promises])], scenario }),
      variants: open({ inputOf: variantOf, selected, scenario }),
      ...nearbySeries,
      ...(hasNewPlans && { newPlans: open({ inputOf: generatedOf, selected, scenario }) }),
      ...(rerun && { foundBy: { seed: origin.run.seed, rerun } }),
      injected: origin.injected,
      responseShare: origin.responseShare,
    },
  };
}

/** Finds a node that requests go to, and that the system no longer has. A run would skip those requests. */
function missingReceiver(input: SystemInput, system: DefinedSystem): string | undefined {
  const names = system.nodesOf?.(input) ?? system.nodes;
  return input.plan.requests.find(({ node }) => !node.startsWith('@') && !names.includes(node))?.node;
}

/** Restricts faults to the nodes that shrinking has left. */
function onNodesOf(input: SystemInput, system: DefinedSystem, faults: readonly TimedFault[]): TimedFault[] {
  const names = new Set(system.build(input, true).system.nodes.map(({ name }) => name));
  const node = (name: string): string | null => (names.has(name) || name.startsWith('@') ? name : null);
  return faults.flatMap((timed) => {
    const fault = mapNodes(timed.fault, { node });
    return fault === null ? [] : [{ ...timed, fault }];
  });
}
