import { MILLISECOND } from '../clock/micros.ts';
import type { Micros } from '../clock/micros.ts';
import { selectSteps } from '../plan/event-order.ts';
import type { Fault, FaultPlan, TimedFault, TimedRequest } from '../plan/fault-plan.ts';
import { calmerProfiles } from './calmer-profile.ts';
import { prolonged } from './retime.ts';
import { eachTried, followedBy, inTurn, redrawn, repeated } from './shrink-search.ts';
import type { Failing, Pass } from './shrink-search.ts';
import { farFewerItems, fewerItems, lastItems, oneOrTwoItems } from './shrink-list.ts';
import type { ListOf } from './shrink-list.ts';
import { Shrinker } from './shrinker.ts';
import { simplerFaults } from './simpler-fault.ts';
import { rounderTimes } from '../plan/simpler-number.ts';
import type { SystemInput } from '../input/system-input.ts';
import type { Violation } from '../property/violation.ts';

type InputPass = Pass<SystemInput, Violation>;

const faults: ListOf<SystemInput, TimedFault> = {
  read: ({ plan }) => plan.faults,
  write: (input, items) => withPlan(input, { ...input.plan, faults: items }),
};

const requests: ListOf<SystemInput, TimedRequest> = {
  read: ({ plan }) => plan.requests,
  write: (input, items) => withPlan(input, { ...input.plan, requests: items }),
};

/** A run in a given order has nothing else that could be smaller. */
const fewerSteps: InputPass = fewerItems<SystemInput, Violation, number>({
  read: ({ order = [] }) => [...order.keys()],
  write: (input, kept) => ({ ...input, order: selectSteps(input.order ?? [], kept) }),
});

/** The run ends where it fails; what would have come later is gone. */
const endsThere: InputPass = eachTried(function* ({ candidate, failure }) {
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

/** Less waiting: the time from one item of the plan to the next is cut where nothing is lost. */
const lessWaiting: InputPass = eachTried(function* ({ candidate }) {
  const { plan, span } = candidate;
  const times = [...plan.faults, ...plan.requests].map(({ at }) => at);
  const moments = [0, ...times.toSorted((a, b) => a - b), span.chaos];
  for (let i = moments.length - 1; i > 0; i -= 1) {
    const from = moments[i - 1] ?? 0;
    const gap = (moments[i] ?? 0) - from;
    for (const part of [gap, Math.floor(gap / 2), Math.floor(gap / 4)]) {
      // Waits below a tenth of a second are left alone.
      if (part >= 100 * MILLISECOND) yield contracted(candidate, from, part);
    }
  }
});

const calmer: InputPass = eachTried(function* ({ candidate }) {
  for (const profile of calmerProfiles(candidate.profile)) yield { ...candidate, profile };
});

const plainerFaults: InputPass = eachTried(function* ({ candidate }) {
  const { plan, span } = candidate;
  for (const [at, fault] of plan.faults.entries()) {
    for (const simpler of simplerFaults(fault, span.chaos))
      yield withPlan(candidate, { ...plan, faults: inOrder(plan.faults.with(at, simpler)) });
  }
});

/** For the reader. */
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

/** What is smaller often fails just the same, only not with the delays that it happens to get. */
const otherSeeds = seedsUpTo(8);

/** For runs that are small already: trying them costs little. */
const manySeeds = seedsUpTo(40);

function seedsUpTo(last: number): (input: SystemInput) => Iterable<SystemInput> {
  return function* (input) {
    for (let seed = 1; seed <= last; seed += 1) if (seed !== input.seed) yield { ...input, seed };
  };
}

/** A plan counts as reliable if it passes with at most this many of the other seeds. */
const MAX_PASSING_SEEDS = 2;

/** Skips a pass if most other seeds fail too: such a plan is worth more than a smaller one that needs a rare seed. */
function unlessReliable(pass: InputPass): InputPass {
  return function* (from) {
    let passing = 0;
    // The run has been cut off at its failure, which comes later with some seeds.
    for (const other of otherSeeds(prolonged(from.candidate, 2)))
      if ((yield other) === null && (passing += 1) > MAX_PASSING_SEEDS) return yield* pass(from);
    return from;
  };
}

const endingThere = (pass: InputPass): InputPass => inTurn(pass, endsThere);

/** Other seeds for a run that has been cut off at its failure, which may come later with them. */
const otherSeedsProlonged = (input: SystemInput): Iterable<SystemInput> => otherSeeds(prolonged(input, 2));

/**
 * First what makes every further run quicker, then what takes many runs, at last what is only easier to read. `own`: the
 * system's own way.
 */
function everything(own: InputPass): InputPass {
  const smallCuts = repeated(
    inTurn(
      endingThere(redrawn(fewerItems(faults), otherSeeds)),
      endingThere(redrawn(fewerItems(requests), otherSeeds)),
      endingThere(redrawn(own, otherSeeds)),
      endingThere(redrawn(lessWaiting, otherSeeds)),
      endingThere(redrawn(calmer, otherSeeds)),
      endingThere(plainerFaults),
    ),
  );
  return inTurn(
    endsThere,
    endingThere(farFewerItems(faults)),
    endingThere(redrawn(lastItems(requests), otherSeeds)),
    endingThere(farFewerItems(requests)),
    smallCuts,
    followedBy(redrawn(oneOrTwoItems(faults), otherSeedsProlonged), inTurn(endsThere, smallCuts)),
    endingThere(unlessReliable(redrawn(fewerItems(requests), manySeeds))),
    roundTimes,
  );
}

/**
 * Looks for a smaller input whose run fails in the same way, beginning with one that does. `simpler`: what the system itself
 * proposes instead of an input.
 */
export function inputShrinker(
  start: Failing<SystemInput, Violation>,
  simpler: (input: SystemInput) => Iterable<SystemInput> = () => [],
): Shrinker<SystemInput, Violation> {
  const keyOf = (input: SystemInput): string => JSON.stringify(input);
  const own: InputPass = eachTried(function* ({ candidate }) {
    // What is the same is not to be tried with other seeds.
    for (const other of simpler(candidate)) if (keyOf(other) !== keyOf(candidate)) yield other;
  });
  return new Shrinker(start, start.candidate.order === undefined ? everything(own) : fewerSteps, keyOf);
}

/** The input with `length` less time from a moment on: what would have happened meanwhile happens at once. */
function contracted(input: SystemInput, from: Micros, length: Micros): SystemInput {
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
      faults: plan.faults.map(({ at, fault }) => ({ at: moved(at), fault: ended(fault, at) })),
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
