import { program } from '../../runtime/current.ts';
import type { AssertionNote } from './assertion-notes.ts';

function record(note: AssertionNote): void {
  program().kernel.note(note);
}

function assertionOf(
  kind: 'always' | 'sometimes',
): (sentence: string, condition: unknown, details?: unknown) => void {
  return (sentence, condition, details) =>
    record({
      kind,
      sentence,
      holds: Boolean(condition),
      ...unevaluatedIn(condition),
      ...(details === undefined ? {} : { details }),
    });
}

function unevaluatedIn(condition: unknown): { readonly unevaluated?: 'function' | 'promise' } {
  if (typeof condition === 'function') return { unevaluated: 'function' };
  const isPromise = typeof condition === 'object' && condition !== null && 'then' in condition;
  return isPromise ? { unevaluated: 'promise' } : {};
}

const sometimes = assertionOf('sometimes');

/**
 * The implementation of `lockstep/assert` inside a simulation. Each function records a note in the run's
 * trace.
 */
export const assertions = {
  always: assertionOf('always'),
  sometimes,
  reachable: (sentence: string, details?: unknown): void => sometimes(sentence, true, details),
  note: (observation: unknown): void => program().kernel.note(observation),
  operation(input: unknown): { ok(output?: unknown): void; fail(): void } {
    const id = program().nextOperation();
    record({ kind: 'operation', id, input });
    return {
      ok: (output?: unknown) => record({ kind: 'operation-ok', id, output }),
      fail: () => record({ kind: 'operation-failed', id }),
    };
  },
  done: (job: unknown): void => record({ kind: 'done', job: String(job) }),
  owning(given: unknown = 'the lock'): { end(): void } {
    const { kernel, termination } = program();
    // The id is random because the node's threads and child processes make claims too, and share no counter.
    const claim = { name: String(given), id: kernel.random.int(1, 2 ** 52) };
    const end = (): void => {
      if (termination.atEnd.delete(end))
        kernel.note({ kind: 'owns-no-more', ...claim } satisfies AssertionNote);
    };
    termination.atEnd.add(end);
    record({ kind: 'owns', ...claim });
    return { end };
  },
};
