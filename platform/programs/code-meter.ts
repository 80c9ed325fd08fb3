import type { CodePoint } from '../../reports/index.ts';

/** The edits that moved columns, in order. Each has a 0-based line, the column in the new text, and its new and old length. */
export type ColumnShifts = readonly (readonly [
  line: number,
  column: number,
  length: number,
  oldLength: number,
])[];

/** The text of a JavaScript or TypeScript file with probes. Every line stays where it is. */
export interface InstrumentedText {
  readonly code: string;
  readonly shifts: ColumnShifts;
}

/** Records what the current run of a system's programs reaches. */
export interface ProgramProbes {
  /** A probe in a program, all of whose code belongs to its node. */
  hitInNode(index: number): void;
  /** Records a file whose points are not in the common list. They count from 0, and its probes from `first`. */
  addLate(first: number, points: readonly CodePoint[]): void;
}

/**
 * Measures which code of a system's programs its runs reach, for `--coverage`. What is not added before the runs is added
 * by each run that loads it.
 */
export interface CodeMeter {
  /**
   * Adds the points of a real file, unless it has been added before, and returns the index of the first. `pointsOf` gets
   * the file's name in reports, and that index.
   */
  add(file: string, pointsOf: (name: string, first: number) => readonly CodePoint[]): number;
  /** Adds a point for each function and `catch` block of a module. Returns null if it cannot be parsed, which the report says. */
  instrument(file: string, text: string): InstrumentedText | null;
  /** Records that a program has loaded an npm package. The report names it unless some program measures it. */
  addPackage?(name: string, isMeasured: boolean): void;
  readonly probes: {
    /** Records that the current run has reached a point. */
    hit(index: number): void;
  };
}
