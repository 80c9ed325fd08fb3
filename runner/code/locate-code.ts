import type { ChainStep, CodeLine, FailureContext } from '../../reports/index.ts';
import type { PropertyInfo, Subsystem, Violation } from '../../sim/index.ts';
import type { PreparedRun, TracedOutcome } from '../backend/simulation-backend.ts';
import { invisibly } from '../debug/visible-run.ts';
import type { YieldNow } from '../host/slices.ts';
import { executedLines } from './executed-lines.ts';
import type { ExecutedLine, KnownCallers } from './executed-lines.ts';
import { rankLines } from './rank-lines.ts';
import { linesOfStacks } from './stack-lines.ts';
import { takenSteps } from './taken-steps.ts';
import type { TakenStep } from './taken-steps.ts';
import { explainWait } from './wait/explain-wait.ts';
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
 * Whether a violation is something that never happened. A safety property counts only if it has missed a deadline. Otherwise the
 * lines of the step that has broken it say more than the clues to a wait.
 */
function isMissedWait(
  { since, request, evidence }: Pick<Violation, 'since' | 'request' | 'evidence'>,
  kind: PropertyInfo['kind'] | undefined,
  chain: readonly Pick<ChainStep, 'isDeadline'>[],
): boolean {
  if (request !== undefined) return true;
  const hasDeadline = chain.some(({ isDeadline }) => isDeadline === true);
  return kind === 'eventually'
    ? hasDeadline || since !== undefined || evidence !== undefined
    : hasDeadline && since !== undefined;
}

/**
 * Adds to a failure's causal chain the source lines behind its steps, or the clues to where its wait got stuck. The steps of
 * pure processes are executed again for that, and Go programs have recorded their stacks.
 */
export async function withCode(
  context: FailureContext,
  { code, properties }: Pick<PreparedRun, 'code' | 'properties'>,
  { violation, subsystem, stacks = new Map() }: Failure,
  yieldNow: YieldNow,
): Promise<FailureContext> {
  const { chain } = context;
  const last = chain.at(-1);
  if (last === undefined || (code !== undefined && isRunaway(violation))) return context;
  const withLines = (lines: readonly CodeLine[]): FailureContext =>
    lines.length === 0 ? context : { ...context, chain: chain.with(-1, { ...last, code: lines }) };
  if (code === undefined) return withLines(linesOfStacks(chain, stacks));
  const sourceOf = code.sources();
  const known: KnownCallers = new Map();
  const linesOf = (step: TakenStep, isScalarsOnly = false): readonly ExecutedLine[] =>
    invisibly(() => executedLines(step, subsystem, sourceOf, known, isScalarsOnly));
  if (isMissedWait(violation, properties.find(({ id }) => id === violation.property)?.kind, chain)) {
    const waitClues = await explainWait(
      { spec: code.spec(), violation, subsystem, linesOf: (step) => linesOf(step, true) },
      yieldNow,
    );
    return waitClues.length === 0 ? context : { ...context, chain: chain.with(-1, { ...last, waitClues }) };
  }
  const { ofChain, samples } = await takenSteps(code.spec(), chain, violation.event, yieldNow);
  const steps = chain.flatMap((entry) => {
    const step = ofChain.get(entry);
    if (step === undefined || (entry.rank ?? 0) >= MAX_STEPS) return [];
    const lines = linesOf(step);
    return [{ at: entry.at, node: step.node, isEvidence: entry.isEvidence === true, lines }];
  });
  const lines = rankLines(
    steps,
    samples.map((step) => linesOf(step)),
  );
  return withLines(lines);
}
