/**
 * What the messages, notes and states of a system mean, for reports. Everything is optional: a report writes data without
 * words as it is. Parameters can have the system's own types.
 *
 * ```ts
 * const words: SystemWords = {
 *   message: (message: LockMessage) => (message.kind === 'grant' ? `lease until ${message.until}` : undefined),
 *   state: (state: LockState) => ({ holder: state.holder ?? 'none' }),
 *   label: (state: LockState) => (state.holder === null ? 'free' : 'taken'),
 * };
 * ```
 */
export interface SystemWords {
  /** A message, request or response: `append (term 7, 3 entries)`. Undefined: there are no words for it. */
  message?(message: unknown): string | undefined;
  /** Whether a message or note only serves others, as an acknowledgement does: the chain of causes leaves it out. Absent: none does. */
  isRoutine?(message: unknown): boolean;
  /** Whether a message answers another one: what a node does then, it does for the one that it was asked by before. Absent: none does. */
  isAnswer?(message: unknown): boolean;
  /**
   * Messages that were sent at the same moment, as reports show them: the last piece of one that was sent in pieces stands for the
   * whole, and the others are routine. Absent: each is whole.
   */
  joined?(messages: readonly unknown[]): readonly unknown[];
  /** An observation of a process about itself. It follows the node's name: `becomes leader of term 7`. */
  note?(note: unknown): string | undefined;
  /** Whether a note tells of a fault that the process has made on purpose: reports show it as one. Absent: none does. */
  isFault?(note: unknown): boolean;
  /** What a process did on its own machine ({@link ToldAction.did}): `writes /orders.json`. It follows the node's name. */
  action?(action: unknown): string | undefined;
  /** Whether such an action has failed, as a statement that a database rejects: a short account keeps the last one. */
  hasFailed?(action: unknown): boolean;
  /** What it means that a timer fires: `looks for a leader`. It follows the node's name. */
  timer?(name: string): string | undefined;
  /**
   * The columns that the table of node states has for a node, the same ones for all nodes: `{ role: 'leader', term: '7' }`.
   * Undefined: the table leaves the node out.
   */
  state?(state: unknown): Readonly<Record<string, string>> | undefined;
  /**
   * What a node is at the moment, in a word or two, such as `leader`. Reports say when it changes. Undefined: there is no word
   * for it.
   */
  label?(state: unknown): string | undefined;
  /**
   * What an operator would see of a node, by command or check: a text, or texts by name. `now`: the node's own clock, in
   * microseconds. The page of a run shows it. Undefined: nothing.
   */
  operator?(state: unknown, now: number): OperatorAnswers | undefined;
}

/** What a node answers to an operator: `{ 'health check': '200', 'list controllers': { ctrl1: 'leader, online' } }`. */
export type OperatorAnswers = Readonly<Record<string, string | Readonly<Record<string, string>>>>;
