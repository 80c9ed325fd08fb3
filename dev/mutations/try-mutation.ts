import { findLine, replaceExpression } from './mutation.ts';
import type { Mutation } from './mutation.ts';
import type { Selection } from './select-tests.ts';
import type { Workspace } from './workspace.ts';

/** What the tests did with a mutation. */
export type Outcome =
  /** `by` is the failed test file, or says that the tests hung or crashed. */
  | { readonly kind: 'caught'; readonly by: string }
  | { readonly kind: 'survived'; readonly reachedBy: number; readonly omitted: number }
  /** The line has changed since the sample was drawn. */
  | { readonly kind: 'outdated' };

/** Tests hang if they take this many times their usual duration, plus the time to start. */
const TIMEOUT = { factor: 3, startSeconds: 60 };

/** Runs the selected tests against a mutation, until the first one fails. */
export async function tryMutation(
  workspace: Workspace,
  mutation: Mutation,
  { files, seconds, omitted }: Selection,
  reachedBy: number,
): Promise<Outcome> {
  const source = workspace.read(mutation.file);
  if (findLine(source, mutation) === undefined) return { kind: 'outdated' };
  const survived = { kind: 'survived', reachedBy, omitted } as const;
  if (files.length === 0) return survived;
  workspace.write(mutation.file, replaceExpression(source, mutation, mutation.replacement));
  const run = await workspace.runTests(
    ['--bail=1', ...files.map((file) => workspace.pathOf(file))],
    { MUTATION_TESTS: files.join('\n') },
    TIMEOUT.startSeconds + TIMEOUT.factor * seconds,
  );
  workspace.restore();
  if (run.kind === 'passed') return survived;
  if (run.kind === 'timeout') return { kind: 'caught', by: 'a timeout' };
  return { kind: 'caught', by: run.files.find(({ hasFailed }) => hasFailed)?.file ?? 'a crash' };
}
