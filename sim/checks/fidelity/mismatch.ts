/** A difference between the simulator's behaviour and its specification, with the texts for a violation. */
export interface Mismatch {
  readonly message: string;
  readonly expected: string;
  readonly seen: string;
}
