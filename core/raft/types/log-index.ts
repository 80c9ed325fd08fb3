/** A position in the log: the first entry is 1; 0 means none. */
export type LogIndex = number;
