import type { CandidateResult, ShrinkHelpers } from '../backend/shrink-search.ts';

/** The max number of candidates that are tried ahead of the one whose result is due. */
const MAX_AHEAD = 32;

/** A candidate that was taken from the sequence, and whose result has not been yielded yet. */
interface PendingCandidate<C> {
  readonly candidate: C;
  /** Undefined while it runs. Null if it was tried ahead without a result, so that it must run again when it is due. */
  result?: CandidateResult | null;
  /** Resolves when a helper has set {@link PendingCandidate.result}. */
  done?: Promise<void>;
}

/**
 * Yields the results of the candidates in their order, exactly as if `runHere` had run one after the other.
 *
 * Helpers try the following candidates meanwhile, and so does this thread while it waits for a helper. That work is
 * discarded if the caller stops early. An error of a candidate is thrown only once that candidate is due.
 */
export async function* orderedResults<C>(
  candidates: Iterable<C>,
  runHere: (candidate: C) => Promise<CandidateResult>,
  helpers: ShrinkHelpers,
): AsyncGenerator<CandidateResult> {
  const source = candidates[Symbol.iterator]();
  const pending: PendingCandidate<C>[] = [];

  function take(): PendingCandidate<C> | null {
    const next = pending.length > MAX_AHEAD ? null : source.next();
    if (next === null || next.done === true) return null;
    const taken = { candidate: next.value };
    pending.push(taken);
    return taken;
  }

  function occupyHelpers(): void {
    while (helpers.hasCapacity()) {
      const taken = take();
      if (taken === null) return;
      taken.done = helpers.run(taken.candidate).then((result) => {
        taken.result = result;
      });
    }
  }

  try {
    for (let due = take(); due !== null; due = pending[0] ?? take()) {
      occupyHelpers();
      while (due.done !== undefined && due.result === undefined) {
        const ahead = take();
        if (ahead === null) await due.done;
        else ahead.result = await runHere(ahead.candidate).catch(() => null);
        occupyHelpers();
      }
      const result = due.result ?? (await runHere(due.candidate));
      pending.shift();
      yield result;
    }
  } finally {
    helpers.cancel();
  }
}
