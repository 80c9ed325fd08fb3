import {
  Shrinker,
  farFewerItems,
  fewerItems,
  inTurn,
  isObjectiveId,
  redrawn,
  repeated,
  signatureOf,
  withCause,
} from '../../../sim/index.ts';
import type { ListOf, Violation } from '../../../sim/index.ts';
import type { EffectivePlanOf } from '../../../sim/debugging/shrink/effective-plan.ts';
import { restricted } from '../../../sim/debugging/shrink/shrink-search.ts';
import { toPortable } from '../../../sim/primitives/values/portable-json.ts';
import { generateRun } from '../generate/generate-run.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import type { ScenarioAction, Scenario } from '../../input/file/scenario.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import type { Vocabulary } from '../../input/file/check-scenario.ts';
import type { AcceptanceStep } from '../../input/file/scenario-keywords.ts';
import { printScenario } from '../../input/file/scenario-schema.ts';
import { farFewerSettings, simplerSettings, rounderSettings } from './simpler-settings.ts';
import { keyOf, otherSeeds, runOf, withExtraTime } from './candidate.ts';
import type { Candidate, RunPass } from './candidate.ts';
import { effectiveItems } from './effective-items.ts';
import { fewerNodes } from './fewer-nodes.ts';
import {
  lastActions,
  lastFaults,
  shorterGaps,
  rounderActionTimes,
  roundLength,
  simplerActions,
  truncateAtFailure,
  unlimitedWaits,
} from './times.ts';
import { farLessWork, fewerClients, lessWork, noWork } from './less-work.ts';
import { withDrawnRuns } from './drawn-runs.ts';
import { nodeSituations } from './node-situations.ts';
import { smallRuns } from './small-runs.ts';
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

/** Proposes two other seeds for a shrunk scenario. */
const fewSeeds = otherSeeds(2, Infinity);
/** Proposes up to eight other seeds, as far as runs are short. */
const someSeeds = otherSeeds(8, 600);

/** The passes that remove large parts of a run, mostly with its own seed. Each success makes all later runs faster. */
const largeCuts = (thenTrim: (pass: RunPass) => RunPass): RunPass =>
  inTurn(
    thenTrim(farFewerActions),
    thenTrim(redrawn(noWork, withExtraTime(fewSeeds))),
    thenTrim(redrawn(fewerNodes, withExtraTime(fewSeeds))),
    repeated(
      inTurn(thenTrim(fewerActions), thenTrim(unlimitedWaits), thenTrim(lastActions), thenTrim(fewerNodes)),
      3,
    ),
    thenTrim(farLessWork),
    thenTrim(fewerClients),
    fewerSteps,
    farFewerSettings,
    simplerSettings,
  );

/** The passes that remove small parts, which take many runs. */
const smallCuts = (thenTrim: (pass: RunPass) => RunPass): RunPass =>
  inTurn(
    repeated(
      inTurn(
        thenTrim(redrawn(fewerActions, withExtraTime(someSeeds))),
        thenTrim(redrawn(lastActions, fewSeeds)),
        thenTrim(redrawn(noWork, withExtraTime(someSeeds))),
        thenTrim(redrawn(fewerNodes, withExtraTime(someSeeds))),
        thenTrim(redrawn(farLessWork, fewSeeds)),
        thenTrim(lessWork),
        thenTrim(simplerSettings),
        fewerSteps,
        thenTrim(simplerActions),
        thenTrim(redrawn(shorterGaps, fewSeeds)),
      ),
    ),
    thenTrim(redrawn(simplerSettings, fewSeeds)),
  );

/** Returns the complete shrinking strategy. It removes parts of the run, and finally rounds the values, which are then easier to read. */
function allPasses(effectivePlanOf: EffectivePlanOf): RunPass {
  const trim = inTurn(truncateAtFailure, effectiveItems(effectivePlanOf));
  const thenTrim = (pass: RunPass): RunPass => inTurn(pass, trim);
  const cuts = inTurn(trim, largeCuts(thenTrim), smallCuts(thenTrim));
  return inTurn(
    truncateAtFailure,
    fewerSteps,
    noWork,
    truncateAtFailure,
    withDrawnRuns(cuts, [smallRuns, chainedFaults, nodeSituations, lastFaults]),
    rounderSettings,
    rounderActionTimes,
    roundLength,
  );
}

/** Returns a shrinker for a failing run of a frozen scenario. */
export function runShrinker(
  scenario: Scenario,
  seed: number | string,
  violation: Violation,
  effectivePlanOf: EffectivePlanOf = () => undefined,
): Shrinker<Candidate, Violation> {
  const all = allPasses(effectivePlanOf);
  const passes = isObjectiveId(violation.property) ? restricted(all, asksSameQuestion) : all;
  return new Shrinker({ candidate: { scenario, seed }, failure: violation }, passes, keyOf);
}

/** Whether a violation is of the same kind as another, and has the same cause. */
export function sameFailure(one: Violation, other: Violation): boolean {
  return signatureOf(withCause(one)) === signatureOf(withCause(other));
}

/** Returns the candidate's scenario file with its seed, or null if parsing it would not give the same run. */
export function fileOf(candidate: Candidate, vocabulary: Vocabulary): string | null {
  const { scenario, seed } = candidate;
  const text = printScenario({ ...scenario, seed });
  const parsed = parseScenario('shrunk.yaml', text, vocabulary);
  if (!parsed.ok || parsed.scenario.seed !== seed) return null;
  // The portable form has sorted keys. The generator and the parser do not write them in the same order.
  const serialize = (generated: GeneratedRun): string => JSON.stringify(toPortable(generated));
  return serialize(generateRun(parsed.scenario, seed)) === serialize(runOf(candidate)) ? text : null;
}
