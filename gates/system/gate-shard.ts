import {
  THE_FIX,
  campaignSummary,
  campaignVerdict,
  fixDoubts,
  gateSummary,
  plainPaint,
  printable,
  resultOf,
} from '../../reports/index.ts';
import type { CampaignRequest } from '../../runner/backend/run-request.ts';
import type { OpenScenario, ScenarioChanges } from '../../runner/backend/simulation-backend.ts';
import { runCampaign } from '../../runner/campaign/campaign.ts';
import { seedsOf } from '../../runner/backend/shard.ts';
import type { Shard } from '../../runner/backend/shard.ts';
import { shardLine } from '../../runner/campaign/shards/shard-file.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import type { Host } from '../../runner/host/host.ts';
import { announceFailure, printNow } from '../announce-failure.ts';
import { directoryOf } from '../run/counterexample-files.ts';
import { RunBudget } from '../loop/run-budget.ts';
import { codeDigest } from './code-digest.ts';
import { DEFAULT_OPTIONS } from './run-in-test.ts';
import type { SystemSubject } from './system-subject.ts';
import { TestMessage, testHost, textOf } from './test-host.ts';
import type { GateTerms } from '../loop/gate-loop.ts';
import { gap } from '../../sim/checks/property/claim.ts';
import { withCurrentIds } from '../../sim/checks/property/property-selection.ts';

/**
 * Runs one shard of a gate with the runner's campaign, as `--shard` does, and writes the file for `merge`. A shard
 * continues after a failure, and need not exercise every property. The first one also checks a fix. Returns the test's
 * error message, or null if it passes.
 */
export async function runGateShard(
  subject: SystemSubject,
  terms: GateTerms,
  part: Pick<Shard, 'number' | 'of'>,
  shrinkMs: number | null,
): Promise<string | null> {
  const checked = part.number === 1 ? await subject.recheck?.() : undefined;
  const ofFix =
    typeof checked === 'string' ? [gap(THE_FIX, 'because its check fails in the first shard')] : [];
  const doubts = [...subject.doubts, ...(typeof checked === 'object' ? fixDoubts(checked) : ofFix)];
  // The check of a fix replaces the obligations of a regression test.
  const replaced = terms.isSingleRun &&
    subject.recheck !== undefined && {
      exercise: terms.exercise ?? [],
      ...(doubts.length === 0 && { requireComplete: false }),
    };
  const problem = await runCampaignShard({ ...subject, doubts }, { ...terms, ...replaced }, part, shrinkMs);
  return typeof checked === 'string' ? checked : problem;
}

async function runCampaignShard(
  subject: SystemSubject,
  { location, own, from, bounds, exercise, requireComplete }: GateTerms,
  { number, of }: Pick<Shard, 'number' | 'of'>,
  shrinkMs: number | null,
): Promise<string | null> {
  const { doubts } = subject;
  if (bounds.runs === null)
    return 'LOCKSTEP_SHARD divides a number of runs, and this gate has only a budget: give it runs, or set LOCKSTEP_GATE_RUNS.';
  // A scenario's own seeds are outside the range that is merged, so they run separately.
  for (const seed of own.filter((_, index) => index % of === number - 1)) {
    const { result } = await subject.run(seed);
    if (result.violation !== null)
      return subject.report(seed, result, `The scenario's own seed ${seed} fails`);
  }
  const shard = { number, of, from, to: from + bounds.runs - 1 };
  const { scenario, open, gate } = await subject.campaign(from);
  const opened = (path: string, changes: ScenarioChanges): OpenScenario => {
    const all = open(path, changes);
    const required = exercise && withCurrentIds(exercise, all.properties);
    const unknown = required?.find((id) => !all.properties.some((each) => each.id === id));
    if (unknown !== undefined)
      throw new CommandError('usage', `exercise names '${unknown}', which is no property of ${all.name}`);
    return { ...all, required: required ?? all.required };
  };
  const message = new TestMessage();
  const { file, test, id = '' } = location;
  const request: CampaignRequest = {
    scenario,
    ...seedsOf(shard),
    shard,
    gate: { name: `${file} > ${test}`, id },
    doubts,
    forMs: null,
    jobs: 1,
    resume: false,
    untilReached: false,
    ...DEFAULT_OPTIONS,
    shrinkMs,
    out: directoryOf(location),
  };
  const { from: first, to: last } = request;
  const runBudget = new RunBudget({ runs: Math.max(0, (last ?? first) - first + 1), budgetMs: null });
  const machine = testHost(message, gate);
  const host: Host = {
    ...machine,
    codeDigest: codeDigest(),
    // Progress is logged at once, for whoever waits for the test.
    progress: {
      ...machine.progress,
      shrinkingFailure(seed, property) {
        announceFailure(location, seed, { property });
      },
      work: () => ({
        update({ done }) {
          const progress = runBudget.progressMessage(done);
          if (progress !== null) printNow(`${test}: ${progress}`);
        },
        end: () => undefined,
      }),
    },
  };
  try {
    const { summary, rerun, shardFile } = await runCampaign(request, host, { open: opened });
    const lastLine = shardFile === null ? '' : shardLine(shard, shardFile);
    const verdict = campaignVerdict(summary);
    // There may be more shards than runs.
    const isIdle = summary.seeds.done === 0 && (requireComplete !== true || doubts.length === 0);
    if (isIdle || resultOf(verdict, requireComplete) === 'passed') {
      console.log(
        printable([...gateSummary({ ...summary, scenario: test }, verdict, plainPaint), lastLine].join('\n')),
      );
      return null;
    }
    message.add([...campaignSummary(summary, rerun, message.paint), '', lastLine]);
    return message.text();
  } catch (error) {
    if (!(error instanceof CommandError) || error.kind === 'internal') throw error;
    return textOf(error);
  }
}
