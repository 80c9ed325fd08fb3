import {
  Shrinker,
  farFewerItems,
  fewerItems,
  followedBy,
  inTurn,
  redrawn,
  repeated,
  signatureOf,
  withCause,
} from '../../sim/index.ts';
import type { ListOf, Violation } from '../../sim/index.ts';
import { generateRun } from '../generate/generate-run.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import type { ScenarioAction, Scenario } from '../file/scenario.ts';
import { parseScenario } from '../file/parse-scenario.ts';
import type { Vocabulary } from '../file/check-scenario.ts';
import { printScenario } from '../file/scenario-shape.ts';
import { calmer, rounderSettings } from './calmer.ts';
import { keyOf, otherDraws, withRoom } from './candidate.ts';
import type { Candidate, RunPass } from './candidate.ts';
import { fewerNodes } from './fewer-nodes.ts';
import { lastMoments, lessWaiting, rounderMoments, roundLength, simplerActions, trimmed } from './times.ts';
import { farLessWork, lessWork, noWork } from './less-work.ts';
import { FEW_FAULTS, smallRuns } from './small-runs.ts';

const actions: ListOf<Candidate, ScenarioAction> = {
  read: ({ scenario }) => scenario.faults ?? [],
  write: ({ scenario, seed }, faults) => ({ scenario: { ...scenario, faults }, seed }),
};
const fewerActions = fewerItems<Candidate, Violation, ScenarioAction>(actions);
const farFewerActions = farFewerItems<Candidate, Violation, ScenarioAction>(actions);

const trimmedAfter = (pass: RunPass): RunPass => inTurn(pass, trimmed);

/** Some other draws, while runs are long; many, when each is a moment's work. */
const some = otherDraws(2, Infinity);
const many = otherDraws(24, 600);
/** What is left of a long story may need luck. */
const plenty = otherDraws(60, 1500);

/** The large cuts, one at a time. Each makes every further run quicker. */
const largeCuts: RunPass = inTurn(
  trimmedAfter(redrawn(noWork, withRoom(some))),
  trimmedAfter(redrawn(lastMoments, plenty)),
  trimmedAfter(farFewerActions),
  trimmedAfter(redrawn(fewerNodes, withRoom(some))),
  repeated(inTurn(trimmedAfter(fewerActions), trimmedAfter(fewerNodes), trimmedAfter(lessWork), calmer), 3),
);

/** The small cuts, which take many runs. */
const smallCuts: RunPass = repeated(
  inTurn(
    trimmedAfter(redrawn(lastMoments, many)),
    trimmedAfter(redrawn(noWork, withRoom(many))),
    trimmedAfter(redrawn(fewerNodes, withRoom(many))),
    trimmedAfter(redrawn(fewerActions, withRoom(many))),
    trimmedAfter(redrawn(farLessWork, many)),
    trimmedAfter(lessWork),
    trimmedAfter(redrawn(calmer, some)),
    trimmedAfter(simplerActions),
    trimmedAfter(redrawn(lessWaiting, many)),
  ),
);

/** Budgets for small runs, in member-seconds. Controllers take one or two seconds of CPU time for 10,000. */
const QUICK_TRY = 10_000;
const LONG_TRY = 80_000;

/** First all large cuts at once, then one cut at a time, at last what is only easier to read. */
const everything: RunPass = function* (from) {
  const original = yield* inTurn(trimmed, trimmedAfter(noWork))(from);
  const quickTry = trimmedAfter(smallRuns(original, () => QUICK_TRY));
  const longTry = trimmedAfter(smallRuns(original, (faults) => (faults > FEW_FAULTS ? LONG_TRY : QUICK_TRY)));
  return yield* inTurn(
    quickTry,
    largeCuts,
    // The small cuts can take all the time that there is, and seldom remove several faults.
    followedBy(longTry, largeCuts),
    smallCuts,
    followedBy(quickTry, inTurn(largeCuts, smallCuts)),
    rounderSettings,
    rounderMoments,
    roundLength,
  )(original);
};

/** A shrinker of runs: begins with one that fails, whose scenario leaves nothing to be drawn that could be written down. */
export function runShrinker(
  scenario: Scenario,
  seed: number | string,
  violation: Violation,
): Shrinker<Candidate, Violation> {
  return new Shrinker({ candidate: { scenario, seed }, failure: violation }, everything, keyOf);
}

/** Whether a violation is of the same kind as another, and has the same cause. */
export function sameFailure(one: Violation, other: Violation): boolean {
  return signatureOf(withCause(one)) === signatureOf(withCause(other));
}

/** The candidate's file, with its seed; null if it would not be read back as the same run. */
export function fileOf({ scenario, seed }: Candidate, vocabulary: Vocabulary): string | null {
  const text = printScenario({ ...scenario, seed });
  const parsed = parseScenario('shrunk.yaml', text, vocabulary);
  if (!parsed.ok || parsed.scenario.seed !== seed) return null;
  const told = (generated: GeneratedRun): string => JSON.stringify(generated);
  return told(generateRun(parsed.scenario, seed)) === told(generateRun(scenario, seed)) ? text : null;
}
