import {
  Shrinker,
  farFewerItems,
  fewerItems,
  followedBy,
  inTurn,
  isObjectiveId,
  redrawn,
  repeated,
  signatureOf,
  withCause,
} from '../../../sim/index.ts';
import type { ListOf, Violation } from '../../../sim/index.ts';
import { restricted } from '../../../sim/debugging/shrink/shrink-search.ts';
import { toPortable } from '../../../sim/primitives/values/portable-json.ts';
import { generateRun } from '../generate/generate-run.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import type { ScenarioAction, Scenario } from '../../input/file/scenario.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import type { Vocabulary } from '../../input/file/check-scenario.ts';
import type { AcceptanceStep } from '../../input/file/scenario-keywords.ts';
import { printScenario } from '../../input/file/scenario-schema.ts';
import { simplerSettings, rounderSettings } from './simpler-settings.ts';
import { keyOf, otherSeeds, withExtraTime } from './candidate.ts';
import type { Candidate, RunPass } from './candidate.ts';
import { fewerNodes } from './fewer-nodes.ts';
import {
  lastActions,
  shorterGaps,
  rounderActionTimes,
  roundLength,
  simplerActions,
  truncateAtFailure,
  unlimitedWaits,
} from './times.ts';
import { farLessWork, lessWork, noWork } from './less-work.ts';
import { FEW_FAULTS, smallRuns } from './small-runs.ts';
import { asksSameQuestion } from './same-question.ts';
import { chainedFaults } from './chained-faults.ts';

const actions: ListOf<Candidate, ScenarioAction> = {
  read: ({ scenario }) => scenario.faults ?? [],
  write: ({ scenario, seed }, faults) => ({ scenario: { ...scenario, faults }, seed }),
};
const fewerActions = fewerItems<Candidate, Violation, ScenarioAction>(actions);
const farFewerActions = farFewerItems<Candidate, Violation, ScenarioAction>(actions);

/** A pass that removes steps from the routine of the acceptance phase. */
const fewerSteps = fewerItems<Candidate, Violation, AcceptanceStep>({
  read: ({ scenario: { acceptance = [] } }) => (acceptance === 'drawn' ? [] : acceptance),
  write: ({ scenario, seed }, acceptance) => ({ scenario: { ...scenario, acceptance }, seed }),
});

const thenTruncate = (pass: RunPass): RunPass => inTurn(pass, truncateAtFailure);

/** Proposes two other seeds for a shrunk scenario. It is used while runs are still long, and so expensive. */
const fewSeeds = otherSeeds(2, Infinity);
const someSeeds = otherSeeds(8, 600);
const manySeeds = otherSeeds(24, 600);
/**
 * Proposes up to 60 other seeds for a shrunk scenario, because the last actions of a long run may fail on
 * their own only with a rare seed.
 */
const mostSeeds = otherSeeds(60, 1500);

/**
 * The shrinking passes that remove large parts of a run, such as the whole workload, one at a time. Each
 * success makes all later runs faster.
 */
const largestCuts: RunPass = inTurn(
  thenTruncate(redrawn(noWork, withExtraTime(fewSeeds))),
  thenTruncate(redrawn(lastActions, mostSeeds)),
  thenTruncate(farFewerActions),
);

/** The passes that follow. They try each action, which can take the whole budget while a run has dozens. */
const furtherCuts: RunPass = inTurn(
  thenTruncate(redrawn(fewerNodes, withExtraTime(fewSeeds))),
  repeated(
    inTurn(
      thenTruncate(fewerActions),
      thenTruncate(unlimitedWaits),
      thenTruncate(fewerNodes),
      thenTruncate(lessWork),
      fewerSteps,
      simplerSettings,
    ),
    3,
  ),
);

const largeCuts: RunPass = inTurn(largestCuts, furtherCuts);

/** The passes that remove small parts, which take many runs. */
const smallCuts: RunPass = repeated(
  inTurn(
    thenTruncate(redrawn(lastActions, manySeeds)),
    thenTruncate(redrawn(noWork, withExtraTime(manySeeds))),
    thenTruncate(redrawn(fewerNodes, withExtraTime(manySeeds))),
    thenTruncate(redrawn(fewerActions, withExtraTime(manySeeds))),
    thenTruncate(redrawn(farLessWork, manySeeds)),
    thenTruncate(lessWork),
    thenTruncate(redrawn(simplerSettings, fewSeeds)),
    fewerSteps,
    thenTruncate(simplerActions),
    thenTruncate(redrawn(shorterGaps, someSeeds)),
  ),
);

/**
 * The budget for a brief attempt to reproduce the failure with very small runs, in members times virtual
 * seconds. With controllers, 10,000 take one or two seconds of CPU time.
 */
const QUICK_TRY = 10_000;
const LONG_TRY = 80_000;

/** With one fault left, the small runs have none. They differ little from each other, so fewer of them suffice. */
const quickBudget = (faults: number): number => (faults > 1 ? QUICK_TRY : QUICK_TRY / 4);

/**
 * The complete shrinking strategy. It first tries very small runs, then removes one part at a time, and
 * finally rounds the values to make the result easier to read.
 */
const allPasses: RunPass = function* (from) {
  const original = yield* inTurn(truncateAtFailure, fewerSteps, thenTruncate(noWork))(from);
  // The first attempt stops at a few faults, because the large cuts make the remaining attempts much cheaper.
  const firstTry = thenTruncate(smallRuns(original, (faults) => (faults > FEW_FAULTS ? QUICK_TRY : 0)));
  const longTry = thenTruncate(
    smallRuns(original, (faults) => (faults > FEW_FAULTS ? LONG_TRY : quickBudget(faults))),
  );
  const lastTry = thenTruncate(smallRuns(original, quickBudget));
  return yield* inTurn(
    firstTry,
    largestCuts,
    followedBy(chainedFaults(original), inTurn(truncateAtFailure, largestCuts)),
    furtherCuts,
    // The small cuts can use up the whole budget, and rarely remove several faults.
    followedBy(longTry, largeCuts),
    smallCuts,
    followedBy(lastTry, inTurn(largeCuts, smallCuts)),
    rounderSettings,
    rounderActionTimes,
    roundLength,
  )(original);
};

/** Returns a shrinker for a failing run of a frozen scenario. */
export function runShrinker(
  scenario: Scenario,
  seed: number | string,
  violation: Violation,
): Shrinker<Candidate, Violation> {
  const passes = isObjectiveId(violation.property) ? restricted(allPasses, asksSameQuestion) : allPasses;
  return new Shrinker({ candidate: { scenario, seed }, failure: violation }, passes, keyOf);
}

/** Whether a violation is of the same kind as another, and has the same cause. */
export function sameFailure(one: Violation, other: Violation): boolean {
  return signatureOf(withCause(one)) === signatureOf(withCause(other));
}

/** Returns the candidate's scenario file with its seed, or null if parsing it would not give the same run. */
export function fileOf({ scenario, seed }: Candidate, vocabulary: Vocabulary): string | null {
  const text = printScenario({ ...scenario, seed });
  const parsed = parseScenario('shrunk.yaml', text, vocabulary);
  if (!parsed.ok || parsed.scenario.seed !== seed) return null;
  // The portable form has sorted keys. The generator and the parser do not write them in the same order.
  const serialize = (generated: GeneratedRun): string => JSON.stringify(toPortable(generated));
  return serialize(generateRun(parsed.scenario, seed)) === serialize(generateRun(scenario, seed))
    ? text
    : null;
}
