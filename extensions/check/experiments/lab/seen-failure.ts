import type { Crash } from './lab.ts';

/** A crash or a violation that a lab has seen at any time, whether or not a probe reports it. */
export type SeenFailure =
  | { readonly kind: 'crash'; readonly crash: Crash }
  | { readonly kind: 'violation'; readonly property: string; readonly seen: string };
