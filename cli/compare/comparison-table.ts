import { count, duration } from '../../reports/index.ts';
import type { VariantResult } from '../../runner/built-in/default-system.ts';

const TITLES = ['', 'n', 'p50', 'p99', 'max', 'later than 3 s', 'correct, of all observations'] as const;

/** The comparison as a Markdown table, its columns aligned. */
export function comparisonTable(compared: readonly VariantResult[]): string[] {
  const rows = [TITLES, ...compared.map(rowOf)];
  const widths = TITLES.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(' | ')} |`;
  const [titles = [], ...others] = rows;
  return [line(titles), line(widths.map((width) => '-'.repeat(width))), ...others.map(line)];
}

function rowOf({ name, convergence, late, right, observed }: VariantResult): readonly string[] {
  const share = observed === 0 ? '–' : `${shareOf(right, observed)} of ${count(observed)}`;
  if (convergence === null) return [name, '0', '–', '–', '–', '–', share];
  const { n, p50, p99, max } = convergence;
  return [name, count(n), duration(p50), duration(p99), duration(max), count(late), share];
}

/** Formats a ratio as a percentage, rounded down so that only a complete one reads 100 %. */
function shareOf(right: number, observed: number): string {
  const hundredths = Math.floor((right * 10_000) / observed);
  return right === observed ? '100 %' : `${(hundredths / 100).toFixed(2)} %`;
}
