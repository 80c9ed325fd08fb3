import { isDeepStrictEqual } from 'node:util';
import type { MachineTypes, Replica } from '../../core/raft/index.ts';

/** What a watch needs of its member. */
export interface WatchPort<M extends MachineTypes> {
  /** An index up to which the log has every acknowledged write; null if `isOver` comes first. */
  readIndex(isOver: () => boolean): Promise<number | null>;
  /** Shows each durable state, and null when the member stops, until the function returned is called. */
  observe(observer: (replica: Pick<Replica<MachineTypes>, 'applied' | 'machine'> | null) => void): () => void;
  answer(state: unknown): M['Answer'];
  log(line: string): void;
}

/** Reports the answer to a query, and then each other one, from the member's own state. Returns what ends that. */
export function watch<M extends MachineTypes>(
  port: WatchPort<M>,
  onChange: (answer: M['Answer']) => void,
): () => void {
  let isOver = false;
  let unobserve = (): void => {};
  let seen: { readonly state: unknown } | null = null;
  let last: { readonly answer: M['Answer'] } | { readonly error: string } | null = null;

  // The query runs at once, for a state may change in place.
  const report = (state: unknown): void => {
    const before = last;
    try {
      last = { answer: port.answer(state) };
    } catch (error) {
      last = { error: String(error) };
    }
    if (isDeepStrictEqual(before, last)) return;
    const news = last;
    // Not within a step of the member: the program may throw, or use the member.
    setImmediate(() => {
      if (isOver) return;
      if ('error' in news) port.log(`the query of a watch has thrown: ${news.error}`);
      // The answer may be a part of the state, which the program must not change.
      else onChange(structuredClone(news.answer));
    });
  };

  // A member that has just started applies old entries again: their answers are no news.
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
