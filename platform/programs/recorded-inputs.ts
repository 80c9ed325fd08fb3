/** A value that a program takes from the real machine, besides its code. */
export type MachineInput =
  | { readonly kind: 'file'; readonly path: string }
  | { readonly kind: 'option'; readonly variable: string }
  | { readonly kind: 'env-file'; readonly path: string; readonly variable: string };

/** The inputs of a program. The package's public types include this one, so it uses none of Node's. */
export interface RecordedInputs {
  /** The inputs that runs have read so far. */
  readonly all: readonly MachineInput[];
  /** Returns the value that an input has on this machine, whether or not a run has read it. Undefined if it is absent. */
  valueOf(input: MachineInput): Uint8Array | string | undefined;
}
