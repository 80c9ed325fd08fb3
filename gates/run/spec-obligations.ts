import { missed, untested } from '../../sim/checks/property/claim.ts';
import { allObservers } from '../../sim/runs/results/observers.ts';
import { obligationObserver } from '../../runner/run/obligation-observer.ts';
import { BUILT_IN, REQUESTS_DELIVERED } from '../../sim/index.ts';
import type { ProcessTypes, PropertyInfo, RunObserver, RunSpec } from '../../sim/index.ts';
import type { ObservedSpec } from '../../sim/runs/results/system-run.ts';
import { DEFAULT_SYSTEM } from '../../runner/built-in/default-system.ts';
import { PROGRAM_SUPPORT } from '../../exports/program-support.ts';

/** The properties that Lockstep adds by itself. They show nothing of what a gate was written for. */
const AUTOMATIC = new Set([
  ...BUILT_IN.map(({ id }) => id),
  REQUESTS_DELIVERED,
  ...(PROGRAM_SUPPORT?.optionalProperties(true) ?? []),
]);

/** The properties of the built-in cluster, of which no plan exercises all. */
const OF_CLUSTER = new Set(DEFAULT_SYSTEM.properties.map(({ id }) => id));

/** Returns the properties that a spec checks. */
export function propertiesOf<T extends ProcessTypes>(spec: RunSpec<T>): readonly PropertyInfo[] {
  const all = spec.families.flatMap(({ properties }) => properties);
  return [...BUILT_IN, ...all.filter(({ id }) => spec.properties?.includes(id) !== false)];
}

/** Returns the observer of a spec's findings and obligations. A gate's option `exercise` replaces the obligations about properties. */
export function specObserver<T extends ProcessTypes>(
  spec: ObservedSpec<T>,
  hasExercise: boolean,
): RunObserver<T> {
  const checked = propertiesOf(spec);
  const chosen = hasExercise ? [] : checked.filter(({ id }) => !AUTOMATIC.has(id));
  const expected = chosen.filter(({ id }) => !OF_CLUSTER.has(id)).map(({ id }) => id);
  // A defined system has this property if it has requests, even if a generated plan has replaced them with none.
  const hasRequests = spec.plan.requests.length > 0 || checked.some(({ id }) => id === REQUESTS_DELIVERED);
  const findings: RunObserver<T>['findings'] = ({ properties, counts }) => {
    const isMet = properties.some(
      ({ id, exercised, isWaived }) => (exercised > 0 || isWaived) && chosen.some((each) => each.id === id),
    );
    const idle = { ...untested('the properties', 'because none of them was ever exercised'), isMet };
    const remedy =
      "A generated plan replaces the system's requests, and gate(name, system, { of }) keeps them.";
    const unsent = missed('the requests', 'because no request of any plan reached a node', remedy);
    return {
      claims: [
        ...(chosen.length > 0 ? [idle] : []),
        ...(hasRequests ? [{ ...unsent, isMet: counts.requests > 0 }] : []),
      ],
    };
  };
  return allObservers([
    { watches: [], findings },
    obligationObserver<T>({ expected, faults: 'some' }, spec),
    ...(spec.observe === undefined ? [] : [spec.observe()]),
  ]);
}
