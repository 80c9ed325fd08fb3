import type { CodeLine, FailureContext } from '../../reports/index.ts';
import type { Subsystem, Violation } from '../../sim/index.ts';
import type { PreparedRun, TracedOutcome } from '../backend/simulation-backend.ts';
import { invisibly } from '../debug/visible-run.ts';
import type { YieldNow } from '../host/slices.ts';
import { executedLines } from './executed-lines.ts';
import type { ExecutedLine, KnownReaders } from './executed-lines.ts';
import { rankLines } from './rank-lines.ts';
import { linesOfStacks } from './stack-lines.ts';
import { takenSteps } from './taken-steps.ts';
import type { TakenStep } from './taken-steps.ts';
import { isRunaway } from '../run/endless-steps.ts';

/** The number of most important steps that are executed again. Each takes a stack trace at every read. */
const MAX_STEPS = 8;

/** What is known of a failure, apart from its chain. */
interface Failure {
  readonly violation: Violation;
  readonly subsystem: Subsystem | undefined;
  readonly stacks?: TracedOutcome['stacks'];
}

/**
 * Adds to a failure's causal chain the source lines behind its steps. The steps of pure processes are executed again for
 * that, and Go programs have recorded their stacks.
 */
export async function withCode(
  context: FailureContext,
  { code }: Pick<PreparedRun, 'code'>,
  { violation, subsystem, stacks = new Map() }: Failure,
  yieldNow: YieldNow,
): Promise<FailureContext> {
  const { chain } = context;
  const last = chain.at(-1);
  if (last === undefined || (code !== undefined && isRunaway(violation))) return context;
  const withLines = (lines: readonly CodeLine[]): FailureContext =>
    lines.length === 0 ? context : { ...context, chain: chain.with(-1, { ...last, code: lines }) };
  if (code === undefined) return withLines(linesOfStacks(chain, stacks));
  const { ofChain, samples } = await takenSteps(code.spec(), chain, violation.event, yieldNow);
  const sourceOf = code.sources();
  const readers: KnownReaders = new Map();
  const linesOf = (step: TakenStep): readonly ExecutedLine[] =>
    invisibly(() => executedLines(step, subsystem, sourceOf, readers));
  const steps = chain.flatMap((entry) => {
    const step = ofChain.get(entry);
    if (step === undefined || (entry.rank ?? 0) >= MAX_STEPS) return [];
    const lines = linesOf(step);
    return [{ at: entry.at, node: step.node, isEvidence: entry.isEvidence === true, lines }];
  });
  const lines = rankLines(steps, samples.map(linesOf));
  return withLines(lines);
}
