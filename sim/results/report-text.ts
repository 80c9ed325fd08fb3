import type { Measure } from '../property/measure.ts';

/**
 * Writes a system's own part of the report of a run, as lines of text.
 *
 * ```ts
 * const holders: ReportText = ({ paint, columns }) => [
 *   paint.bold('Who held the lock'),
 *   ...columns([{ title: 'Client', align: 'left' }], [['ann'], ['bob']], paint.dim),
 * ];
 * ```
 */
export type ReportText = (
  layout: ReportLayout,
  measures: Readonly<Record<string, Measure>>,
) => readonly string[];

/** What the command lays text out with. */
export interface ReportLayout {
  readonly paint: Paint;
  /** Rows in columns as wide as their content, indented by two. A cell that is too wide for its column is broken into lines. */
  readonly columns: (
    layout: readonly Column[],
    rows: readonly (readonly Cell[])[],
    paintTitle: Ink,
  ) => readonly string[];
  /** A text broken at spaces into lines of at most `width`. */
  readonly wrapped: (text: string, width: number) => readonly string[];
}

/** Marks up one text. */
export type Ink = (text: string) => string;

/** Marks up text for a terminal. Where there is none, every function returns its text as it is. */
export interface Paint {
  readonly bold: Ink;
  readonly dim: Ink;
  readonly red: Ink;
  readonly green: Ink;
  readonly yellow: Ink;
  readonly cyan: Ink;
}

/** A text of a table, and how it is painted once its width has been settled. */
export type Cell = string | { readonly text: string; readonly paint: Ink };

/** A column of a table. */
export interface Column {
  /** Empty for a column that needs no heading. */
  readonly title: string;
  readonly align: 'left' | 'right';
  /** A longer text is broken into lines of at most this width; absent: as wide as it needs. */
  readonly maxWidth?: number;
}
