import type { ReportedOperation } from '../../../../sim/primitives/process/reported-operation.ts';

/** A trace note that a program records by calling a function of `lockstep/assert`. */
export type AssertionNote =
  | {
      readonly kind: 'always' | 'sometimes';
      readonly sentence: string;
      readonly holds: boolean;
      /** Set if the condition is a value that is always truthy, and was probably meant to be called or awaited. */
      readonly unevaluated?: 'function' | 'promise';
      readonly details?: unknown;
      /** The file and line of the assertion, if the program has reported them. */
      readonly place?: string;
    }
  | { readonly kind: 'operation'; readonly id: number; readonly input: unknown }
  | { readonly kind: 'operation-ok'; readonly id: number; readonly output: unknown }
  | { readonly kind: 'operation-failed'; readonly id: number }
  | { readonly kind: 'done'; readonly job: string }
  | { readonly kind: 'owns' | 'owns-no-more'; readonly name: string; readonly id: number };

/** Returns the note if it was recorded by `lockstep/assert`, and null otherwise. */
export function assertionNote(note: unknown): AssertionNote | null {
  return typeof note === 'object' && note !== null && 'kind' in note && KINDS.has(note.kind)
    ? (note as AssertionNote)
    : null;
}

const KINDS: ReadonlySet<unknown> = new Set<AssertionNote['kind']>([
  'always',
  'sometimes',
  'operation',
  'operation-ok',
  'operation-failed',
  'done',
  'owns',
  'owns-no-more',
]);

const STATUSES = { operation: 'begun', 'operation-ok': 'served', 'operation-failed': 'failed' } as const;

/** The start or the outcome of an operation that a note records; undefined for any other note. */
export function operationIn(observed: unknown): ReportedOperation | undefined {
  const note = assertionNote(observed);
  const isOperation =
    note?.kind === 'operation' || note?.kind === 'operation-ok' || note?.kind === 'operation-failed';
  return isOperation ? { id: note.id, status: STATUSES[note.kind] } : undefined;
}
