import type { Measure } from '../../checks/property/measure.ts';

/**
 * Formats a system's own part of a run's report as lines of text.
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

/** The layout functions that the command passes to a {@link ReportText}. */
export interface ReportLayout {
  readonly paint: Paint;
  /**
   * Formats rows as a table that is indented by two spaces. Columns are as wide as their content, and a cell
   * that exceeds its column's maximum is wrapped.
   */
  readonly columns: (
    layout: readonly Column[],
    rows: readonly (readonly Cell[])[],
    paintTitle: Ink,
  ) => readonly string[];
  /** Wraps a text at spaces into lines of at most `width` characters. */
  readonly wrapped: (text: string, width: number) => readonly string[];
}

/** Applies one terminal style, such as bold or red, to a text. */
export type Ink = (text: string) => string;

/** The terminal styles. If the output is not a terminal, every function returns its text unchanged. */
export interface Paint {
  readonly bold: Ink;
  readonly dim: Ink;
  readonly red: Ink;
  readonly green: Ink;
  readonly yellow: Ink;
  readonly cyan: Ink;
}

/** A table cell: a text, optionally with a style that is applied after the layout. */
export type Cell = string | { readonly text: string; readonly paint: Ink };

/** A column of a table. */
export interface Column {
  /** The column's heading, which may be empty. */
  readonly title: string;
  readonly align: 'left' | 'right';
  /** The width at which longer texts are wrapped. Default: unlimited. */
  readonly maxWidth?: number;
}
