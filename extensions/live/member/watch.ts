import { isDeepStrictEqual } from 'node:util';
import type { MachineTypes, Replica } from '../../../core/raft/index.ts';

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
  let last: { readonly result: M['Answer'] } | { readonly error: string } | null = null;

  // The query runs immediately, because a streaming machine's state changes in place.
  const report = (state: unknown): void => {
    const before = last;
    try {
      last = { result: port.query(state) };
    } catch (error) {
      last = { error: String(error) };
    }
    if (isDeepStrictEqual(before, last)) return;
    const latest = last;
    // The callback is deferred until after the member's step, because it may throw or call the member.
    setImmediate(() => {
      if (isOver) return;
      if ('error' in latest) port.log(`the query of a watch has thrown: ${latest.error}`);
      // The result is cloned because it may be part of the state, which the program must not change.
      else onChange(structuredClone(latest.result));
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
        report(replica.machine);
      });
    });
  return () => {
    isOver = true;
    unobserve();
  };
}
