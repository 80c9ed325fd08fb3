import type * as fc from 'fast-check';
import type { Seed } from '../../reports/index.ts';
import { PEERS, checkPeer } from '../../runner/host/peer-packages.ts';
import { faultsForOrder } from '../../sim/runs/input/stated-network.ts';
import { SECOND, withoutFaultSteps, SpecError, kindOfFailure, withCause } from '../../sim/index.ts';
import type {
  DefinedSystem,
  FaultPlan,
  Claim,
  RunResult,
  SystemInput,
  WorldProfile,
} from '../../sim/index.ts';
import { isOperation } from '../../sim/primitives/plan/omitted-faults.ts';
import { drawingSeed } from '../environment-overrides.ts';
import { gap } from '../../sim/checks/property/claim.ts';
import { arbitraryDoubts, spanDoubts } from '../plan/arbitrary-doubts.ts';
import { drawnValues, isArbitrary, smallerValues } from '../shrink/drawn-values.ts';
import { sortByTime } from '../shrink/simpler-plan.ts';
import { NO_CHANGES } from './system-subject.ts';
import type { DrawnInputs, DrawnPlans } from './system-subject.ts';
import { resultOf } from './test-system.ts';

/** The parts of a run that fast-check draws in a gate over a system. The system generates all others. */
export interface DrawnParts {
  /** Its faults replace those of your system, or are added to those of the cluster's scenario. Its requests are added. */
  readonly plan?: FaultPlan;
  /** Values for the system's own settings. */
  readonly settings?: Readonly<Record<string, number | string | boolean>>;
  /** The network, the disks and the clocks. */
  readonly profile?: WorldProfile;
}

const PARTS = ['plan', 'settings', 'profile'];
const PROFILE_KEYS: Record<keyof WorldProfile, true> = {
  network: true,
  disk: true,
  clocks: true,
  statementLatency: true,
  handlerLatency: true,
  ackDelay: true,
  maxOpenCalls: true,
  diskModel: true,
};

/** An arbitrary that draws this many empty plans in a row is taken to draw no others. */
const MAX_EMPTY_PLANS = 200;

/** The max number of fast-check's candidates that are run. The runner's shrinker continues from the best. */
const SHRINK_RUNS = 200;

/** A run of programs takes much longer. */
const SHRINK_RUNS_OF_PROGRAMS = 30;

/**
 * Returns the inputs of a gate with the option `of`. Each seed draws one value, so that seeds, shards and replays work as
 * they do without it.
 *
 * @throws {TypeError} if the option does not fit the system
 */
export function drawnInputs(system: DefinedSystem, of: unknown): DrawnInputs {
  const { arbitrary, valueOf, doubts } = drawing(of);
  return {
    inputOf: (seed) => inputWith(system, seed, valueOf(seed).value),
    doubts: [...doubts, ...spanDoubts({ ...valueOf(1).value }.plan, system.generate(1).span)],
    async shrink(seed, failed, limitMs) {
      const end = performance.now() + (limitMs ?? Infinity) / 2;
      const first = valueOf(seed);
      let best = inputWith(system, seed, first.value);
      const spec = system.build(best, true);
      const kindOf = ({ violation }: RunResult): string | null =>
        violation && kindOfFailure(withCause(violation), spec);
      const candidates = smallerValues(arbitrary, first);
      let left = system.programs === undefined ? SHRINK_RUNS : SHRINK_RUNS_OF_PROGRAMS;
      for (
        let next = candidates.next();
        next.done !== true && left > 0 && performance.now() < end;
        left -= 1
      ) {
        const input = inputWith(system, seed, next.value);
        const result = await resultOf(system, input).catch((error: unknown) => {
          if (error instanceof SpecError) return null;
          throw error;
        });
        const fails = result !== null && kindOf(result) === kindOf(failed);
        if (fails) best = input;
        next = candidates.next(fails);
      }
      return best;
    },
  };
}

/**
 * Returns the plans that a gate with the option `of` adds to the runs of a scenario. The runner shrinks them with the
 * scenario's other faults.
 *
 * @throws {TypeError} if the option is no arbitrary
 */
export function drawnPlans(of: unknown): DrawnPlans {
  const { valueOf, doubts } = drawing(of);
  return { planOf: (seed) => onlyPlanOf(valueOf(seed).value), doubts };
}

/** Returns the value that each seed draws from an arbitrary, and the reasons to doubt that arbitrary. */
function drawing(of: unknown): {
  readonly arbitrary: fc.Arbitrary<DrawnParts>;
  readonly valueOf: (seed: Seed) => fc.Value<DrawnParts>;
  readonly doubts: readonly Claim[];
} {
  checkPeer(PEERS.arbitraries);
  if (!isArbitrary(of))
    throw new TypeError('gate: of must be an arbitrary, such as fc.record({ plan: faultPlans(…) })');
  const arbitrary = of as fc.Arbitrary<DrawnParts>;
  const valueOf = (seed: Seed): fc.Value<DrawnParts> =>
    drawnValues(arbitrary, drawingSeed('', String(seed))).next().value;
  const doubts = [...arbitraryDoubts(arbitrary), ...emptyPlanDoubts((seed) => valueOf(seed).value)];
  return { arbitrary, valueOf, doubts };
}

/** Returns the plan of a value that may have nothing else, because a scenario of the cluster states the rest. */
function onlyPlanOf(drawn: DrawnParts): FaultPlan {
  expectKnown(drawn, ['plan'], 'a value that is drawn for the cluster');
  expectKnown(drawn.plan, ['faults', 'requests', 'skipped'], 'plan');
  // fast-check's records have no prototype, so they would differ from those that are read from a scenario file.
  return { faults: [], requests: [], ...structuredClone(drawn.plan) };
}

/** An empty plan takes the system's faults away, and puts nothing in their place. */
function emptyPlanDoubts(drawnOf: (seed: Seed) => DrawnParts): readonly Claim[] {
  for (let seed = 1; seed <= MAX_EMPTY_PLANS; seed += 1) {
    const { plan } = { ...drawnOf(seed) };
    const { faults = [], requests = [] } = plan ?? {};
    if (plan === undefined || faults.length + requests.length > 0) return [];
  }
  return [gap('the drawn plan', 'because it is always empty', "Omit it to keep the system's faults.")];
}

/** Returns the system's input for a seed, with the drawn parts in it. */
function inputWith(system: DefinedSystem, seed: Seed, drawn: DrawnParts): SystemInput {
  const { form } = system;
  if (form?.withPlan) return form.inputOf(form.withPlan(form.plainest, onlyPlanOf(drawn)), seed, NO_CHANGES);
  if (form) throw new TypeError('gate: the option of does not support a system with its own scenario format');
  expectKnown(drawn, PARTS, 'a drawn value');
  const { plan, settings = {}, profile } = drawn;
  expectKnown(settings, Object.keys(system.settings ?? {}), 'settings');
  const usual = system.generate(seed, undefined, settings);
  expectKnown(plan ?? {}, ['faults', 'requests', 'skipped'], 'plan');
  expectKnown(profile ?? {}, Object.keys(PROFILE_KEYS), 'profile');
  const last = Math.max(-1, ...[...(plan?.faults ?? []), ...(plan?.requests ?? [])].map(({ at }) => at));
  const input = last < usual.span.chaos ? usual : system.generate(seed, last + SECOND, settings);
  // fast-check's records have no prototype, so they would differ from those that are read from a scenario file.
  const { faults = [], requests = [] } = structuredClone(plan) ?? {};
  return {
    ...(plan === undefined ? input : withoutFaultSteps(input)),
    profile: { ...input.profile, ...structuredClone(profile) },
    plan:
      plan === undefined
        ? { ...input.plan, faults: faultsForOrder(input, profile?.network?.order) }
        : {
            faults: sortByTime([...input.plan.faults.filter(({ fault }) => isOperation(fault)), ...faults]),
            requests: sortByTime([...input.plan.requests, ...requests]),
          },
  };
}

function expectKnown(value: unknown, known: readonly string[], name: string): void {
  const expected = known.length === 0 ? 'the system has no settings' : `its keys can be ${known.join(', ')}`;
  if (typeof value !== 'object' || value === null)
    throw new TypeError(`gate: ${name} must be an object: ${expected}`);
  const unknown = Object.keys(value).find((key) => !known.includes(key));
  if (unknown !== undefined) throw new TypeError(`gate: ${name} has the key '${unknown}', but ${expected}`);
}

export { globalSettingDoubts } from '../plan/arbitrary-doubts.ts';
