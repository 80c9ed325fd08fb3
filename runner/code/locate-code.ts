import type { FailureContext } from '../../reports/index.ts';
import type { Subsystem, Violation } from '../../sim/index.ts';
import type { PreparedRun } from '../backend/simulation-backend.ts';
import type { YieldNow } from '../host/slices.ts';
import { executedLines } from './executed-lines.ts';
import { rankLines } from './rank-lines.ts';
import { takenSteps } from './taken-steps.ts';

/** Adds to a failure's causal chain the source lines behind its steps. Only runs of pure processes have them. */
export async function withCode(
  context: FailureContext,
  { code }: Pick<PreparedRun, 'code'>,
  { violation, subsystem }: { readonly violation: Violation; readonly subsystem: Subsystem | undefined },
  yieldNow: YieldNow,
): Promise<FailureContext> {
  const { chain } = context;
  const last = chain.at(-1);
  if (code === undefined || last === undefined) return context;
  const { ofChain, samples } = await takenSteps(code.spec(), chain, violation.event, yieldNow);
  const sourceOf = code.sources();
  const steps = chain.flatMap((entry) => {
    const step = ofChain.get(entry);
    if (step === undefined) return [];
    const lines = executedLines(step, subsystem, sourceOf);
    return [{ at: entry.at, node: step.node, isEvidence: entry.isEvidence === true, lines }];
  });
  const lines = rankLines(
    steps,
    samples.map((step) => executedLines(step, subsystem, sourceOf)),
  );
  return lines.length === 0 ? context : { ...context, chain: chain.with(-1, { ...last, code: lines }) };
}
