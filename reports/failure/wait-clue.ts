import type { Micros } from '../../sim/index.ts';
import type { CodeLine } from './code-line.ts';

/** One kind of clue to where a wait got stuck, such as the end of its request. */
export interface WaitClue {
  readonly title: string;
  /** The most telling first. */
  readonly entries: readonly WaitEntry[];
}

/** A step that a clue points at. */
export interface WaitEntry {
  readonly at: Micros;
  readonly node: string;
  /** What the step has done or omitted. Absent if only its line matters. */
  readonly text?: string;
  /** Absent if the step has executed no line of the code under test that could be observed. */
  readonly line?: Pick<CodeLine, 'file' | 'line' | 'inFunction' | 'action'>;
}
