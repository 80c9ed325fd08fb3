/** An observation that reports show beside a violation, such as the holder of a lock. */
export interface Clue {
  /** A label of at most 9 characters, such as `waits for`. */
  readonly label: string;
  readonly lines: readonly string[];
}

/** The label of a clue that tells the whole run, oldest line first. A summary shows it in place of the causal chain. */
export const HISTORY_CLUE = 'history';

/** The label of a clue with one line for each node. A summary never shortens it. */
export const STATES_CLUE = 'members';
