/** An observation that reports show beside a violation, such as the holder of a lock. */
export interface Clue {
  /** A label of at most 9 characters, such as `waits for`. */
  readonly label: string;
  readonly lines: readonly string[];
}

/** The label of a clue that tells the whole run, oldest line first. If a violation has it, a summary omits the causal chain. */
export const HISTORY_CLUE = 'history';

/** The label of a clue with the operations whose results contradict each other, oldest first. */
export const CONFLICT_CLUE = 'conflict';

/** The label of a clue with two calls of a program, and the fault between them. */
export const GAP_CLUE = 'gap';

/** The label of a clue with the votes that have elected each leader. */
export const VOTES_CLUE = 'votes';

/** The label of a clue with the state of each node, the most relevant first. */
export const STATES_CLUE = 'members';

/** The label of a clue with the errors and warnings that have repeated. A summary omits it beside a cluster's conflict. */
export const REPEATS_CLUE = 'repeats';

/** The label of a clue with the goroutines that wait. A summary omits it beside a cluster's conflict. */
export const BLOCKED_CLUE = 'blocked';
