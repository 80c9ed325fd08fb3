import { isDeepStrictEqual } from 'node:util';
import type { MachineTypes, Replica } from '../../../core/raft/index.ts';
import { outcomeOf } from '../machines/batch-machine.ts';
import type { Outcome } from '../machines/batch-machine.ts';

/** The services of a member that a watch uses. */
export interface WatchPort<M extends MachineTypes> {
  /**
   * Resolves with a log index that covers every acknowledged write, or with null if `isOver` returns true
   * first.
   */
  readIndex(isOver: () => boolean): Promise<number | null>;
  /**
   * Calls `observer` with each durable state, and with null when the member stops. Returns a function that
   * unsubscribes.
   */
  observe(observer: (replica: Pick<Replica<MachineTypes>, 'applied' | 'machine'> | null) => void): () => void;
  query(state: unknown): M['Answer'];
  /** Calls `release` once it is known whether the result of a query that has just been evaluated is final. */
  whenFinal(release: (isFinal: boolean) => void): void;
  log(line: string): void;
}

/**
 * Calls `onChange` with a query's result, and again whenever the result changes in the member's local state.
 * Returns a function that ends the watch.
 */
export function watch<M extends MachineTypes>(
  port: WatchPort<M>,
  onChange: (response: M['Answer']) => void,
): () => void {
  let isOver = false;
  let unobserve = (): void => {};
  let seen: { readonly state: unknown } | null = null;
  let last: Outcome<M['Answer']> | null = null;

  const report = (latest: Outcome<M['Answer']>): void => {
    if (isDeepStrictEqual(last, latest)) return;
    last = latest;
    // The callback is deferred until after the member's step, because it may throw or call the member.
    setImmediate(() => {
      if (isOver) return;
      if ('error' in latest) port.log(`the query of a watch has thrown: ${latest.error}`);
      // The result is cloned because it may be part of the state, which the program must not change.
      else onChange(structuredClone(latest.value));
    });
  };

  // The watch starts at a read index, because a restarted member reapplies old entries, whose results are
  // stale.
  void port
    .readIndex(() => isOver)
    .then((index) => {
      if (index === null || isOver) return;
      unobserve = port.observe((replica) => {
        if (replica === null || replica.applied < index || (seen !== null && seen.state === replica.machine))
          return;
        seen = { state: replica.machine };
        // The query runs immediately, because a streaming machine's state changes in place.
        const outcome = outcomeOf(() => port.query(replica.machine));
        port.whenFinal((isFinal) => {
          if (isFinal) report(outcome);
          else seen = null;
        });
      });
    });
  return () => {
    isOver = true;
    unobserve();
  };
}
