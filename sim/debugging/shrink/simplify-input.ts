import { MILLISECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import { missing } from '../../primitives/values/missing.ts';
import { selectSteps } from '../../primitives/plan/event-order.ts';
import type { Fault, FaultPlan, TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import { calmerProfiles } from './calmer-profile.ts';
import { prolonged } from './retime.ts';
import { eachTried, followedBy, inTurn, redrawn, repeated, restricted } from './shrink-search.ts';
import type { Failing, Pass } from './shrink-search.ts';
import { farFewerItems, fewerItems, lastItems, oneOrTwoItems } from './shrink-list.ts';
import type { ListOf } from './shrink-list.ts';
import { Shrinker } from './shrinker.ts';
import { simplerFaults } from './simpler-fault.ts';
import { rounderTimes } from '../../primitives/plan/simpler-number.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { Violation } from '../../checks/property/violation.ts';

type InputPass = Pass<SystemInput, Violation>;

const faults: ListOf<SystemInput, TimedFault> = {
  read: ({ plan }) => plan.faults,
  write: (input, items) => withPlan(input, { ...input.plan, faults: items }),
};

const requests: ListOf<SystemInput, TimedRequest> = {
  read: ({ plan }) => plan.requests,
  write: (input, items) => withPlan(input, { ...input.plan, requests: items }),
};

/** Removes steps from an explicit order of events, which is all that can shrink in such a run. */
const fewerSteps: InputPass = fewerItems<SystemInput, Violation, number>({
  read: ({ order = [] }) => [...order.keys()],
  write: (input, kept) => ({ ...input, order: selectSteps(input.order ?? [], kept) }),
});

/** Truncates the run at the time of its failure, and drops the later items of the plan. */
const truncateAtFailure: InputPass = eachTried(function* ({ candidate, failure }) {
  const { chaos, recovery } = candidate.span;
  const end = failure.atMicros + 1;
  if (end >= chaos + recovery) return;
  const span = end <= chaos ? { chaos: end, recovery: 0 } : { chaos, recovery: end - chaos };
  const { plan } = candidate;
  yield {
    ...candidate,
    span: { ...candidate.span, ...span },
    plan: {
      ...plan,
      faults: plan.faults.filter(({ at }) => at < span.chaos),
      requests: plan.requests.filter(({ at }) => at < end),
    },
  };
});

/** Shortens the gaps between consecutive items of the plan. */
const shorterGaps: InputPass = eachTried(function* ({ candidate }) {
  const { plan, span } = candidate;
  const times = [...plan.faults, ...plan.requests].map(({ at }) => at);
  const moments = [0, ...times.toSorted((a, b) => a - b), span.chaos];
  for (let i = moments.length - 1; i > 0; i -= 1) {
    const from = moments[i - 1] ?? missing('moment');
    const gap = (moments[i] ?? missing('moment')) - from;
    for (const part of [gap, Math.floor(gap / 2), Math.floor(gap / 4)]) {
      // Waits below a tenth of a second are left alone.
      if (part >= 100 * MILLISECOND) yield removeTime(candidate, from, part);
    }
  }
});

const simplerProfile: InputPass = eachTried(function* ({ candidate }) {
  for (const profile of calmerProfiles(candidate.profile)) yield { ...candidate, profile };
});

const simplifyFaults: InputPass = eachTried(function* ({ candidate }) {
  const { plan, span } = candidate;
  for (const [at, fault] of plan.faults.entries()) {
    for (const simpler of simplerFaults(fault, span.chaos))
      yield withPlan(candidate, { ...plan, faults: inOrder(plan.faults.with(at, simpler)) });
  }
});

/** Rounds the times of the plan, which only makes the result easier to read. */
const roundTimes: InputPass = eachTried(function* ({ candidate }) {
  const { plan, span } = candidate;
  for (const [position, fault] of plan.faults.entries()) {
    for (const at of rounderTimes(fault.at))
      yield withPlan(candidate, { ...plan, faults: inOrder(plan.faults.with(position, { ...fault, at })) });
  }
  for (const [position, request] of plan.requests.entries()) {
    for (const at of rounderTimes(request.at))
      yield withPlan(candidate, {
        ...plan,
        requests: inOrder(plan.requests.with(position, { ...request, at })),
      });
  }
  for (const part of ['chaos', 'recovery'] as const) {
    for (const grain of [1_000, 100, 10, 1]) {
      const unit = grain * MILLISECOND;
      if (span[part] % unit === 0) break;
      yield { ...candidate, span: { ...span, [part]: Math.ceil(span[part] / unit) * unit } };
    }
  }
});

/**
 * Retries a candidate with a few other seeds, because a smaller plan often needs different delays to fail.
 */
const otherSeeds = seedsUpTo(8);

/** Retries a candidate with many seeds. It is used only for runs that are already small and cheap. */
const manySeeds = seedsUpTo(40);

function seedsUpTo(last: number): (input: SystemInput) => Iterable<SystemInput> {
  return function* (input) {
    for (let seed = 1; seed <= last; seed += 1) if (seed !== input.seed) yield { ...input, seed };
  };
}

/**
 * The maximum number of alternative seeds with which a failing plan may pass and still count as failing
 * reliably.
 */
const MAX_PASSING_SEEDS = 2;

/**
 * Wraps a shrinking pass so that it is skipped if the plan fails with most other seeds too. Such a plan is
 * more useful than a smaller one that needs a rare seed.
 */
function unlessReliable(pass: InputPass): InputPass {
  return function* (from) {
    let passing = 0;
    // The run was truncated at its failure, which occurs later with some seeds.
    for (const other of otherSeeds(prolonged(from.candidate, 2)))
      if ((yield other) === null && (passing += 1) > MAX_PASSING_SEEDS) return yield* pass(from);
    return from;
  };
}

const thenTruncate = (pass: InputPass): InputPass => inTurn(pass, truncateAtFailure);

/** Retries a truncated run with other seeds and twice the time, because the failure may then occur later. */
const otherSeedsProlonged = (input: SystemInput): Iterable<SystemInput> => otherSeeds(prolonged(input, 2));

/**
 * Returns the complete shrinking strategy. Passes that make later runs faster come first, then those that
 * need many runs, and finally the cosmetic ones. `custom` is the system's own pass.
 */
function allPasses(custom: InputPass): InputPass {
  const smallCuts = repeated(
    inTurn(
      thenTruncate(redrawn(fewerItems(faults), otherSeeds)),
      thenTruncate(redrawn(fewerItems(requests), otherSeeds)),
      thenTruncate(redrawn(custom, otherSeeds)),
      thenTruncate(redrawn(shorterGaps, otherSeeds)),
      thenTruncate(redrawn(simplerProfile, otherSeeds)),
      thenTruncate(simplifyFaults),
    ),
  );
  return inTurn(
    truncateAtFailure,
    thenTruncate(farFewerItems(faults)),
    thenTruncate(redrawn(lastItems(requests), otherSeeds)),
    thenTruncate(farFewerItems(requests)),
    smallCuts,
    followedBy(redrawn(oneOrTwoItems(faults), otherSeedsProlonged), inTurn(truncateAtFailure, smallCuts)),
    thenTruncate(unlessReliable(redrawn(fewerItems(requests), manySeeds))),
    roundTimes,
  );
}

/**
 * Returns a shrinker that searches for a smaller input whose run fails in the same way as `start`. `simpler`
 * yields the system's own simplifications of an input, and `admits` can rule candidates out.
 */
export function inputShrinker(
  start: Failing<SystemInput, Violation>,
  simpler: (input: SystemInput) => Iterable<SystemInput> = () => [],
  admits: (candidate: SystemInput, start: SystemInput) => boolean = () => true,
): Shrinker<SystemInput, Violation> {
  const keyOf = (input: SystemInput): string => JSON.stringify(input);
  const custom: InputPass = eachTried(function* ({ candidate }) {
    // Skip an unchanged input, so that it is not retried with other seeds.
    for (const other of simpler(candidate)) if (keyOf(other) !== keyOf(candidate)) yield other;
  });
  const { order, acceptanceSteps, span } = start.candidate;
  // A failure of the acceptance phase cannot be truncated, so each run is long. The cuts that need no other seed go first.
  const first =
    acceptanceSteps !== undefined && start.failure.atMicros >= span.chaos
      ? [
          custom,
          fewerItems<SystemInput, Violation, TimedFault>(faults),
          fewerItems<SystemInput, Violation, TimedRequest>(requests),
        ]
      : [];
  const passes = order === undefined ? inTurn(...first, allPasses(custom)) : fewerSteps;
  return new Shrinker(start, restricted(passes, admits), keyOf);
}

/**
 * Returns the input with `length` microseconds removed after `from`. Items within the removed period move to
 * its start.
 */
function removeTime(input: SystemInput, from: Micros, length: Micros): SystemInput {
  const moved = (time: Micros): Micros => (time <= from ? time : Math.max(from, time - length));
  const ended = (fault: Fault, at: Micros): Fault =>
    !('for' in fault) || fault.for === undefined
      ? fault
      : { ...fault, for: Math.min(fault.for, Math.max(MILLISECOND, moved(at + fault.for) - moved(at))) };
  const { plan, span } = input;
  return {
    ...input,
    span: { ...span, chaos: Math.max(1, moved(span.chaos)) },
    plan: {
      ...plan,
      faults: plan.faults.map((timed) => ({
        ...timed,
        at: moved(timed.at),
        // It is not known when a fault that waits for a state begins, so it keeps its duration.
        fault: timed.after === undefined ? ended(timed.fault, timed.at) : timed.fault,
      })),
      requests: plan.requests.map((request) => ({ ...request, at: moved(request.at) })),
    },
  };
}

function withPlan(input: SystemInput, plan: FaultPlan): SystemInput {
  return { ...input, plan };
}

function inOrder<A extends { readonly at: Micros }>(items: readonly A[]): readonly A[] {
  return items.toSorted((a, b) => a.at - b.at);
}
