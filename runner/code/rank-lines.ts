import type { ChainStep, CodeLine } from '../../reports/index.ts';
import { groupBy } from '../../sim/primitives/values/group-by.ts';
import type { ExecutedLine } from './executed-lines.ts';

/** An entry of a causal chain, with the lines that its step has executed. */
export interface ObservedStep extends Pick<ChainStep, 'at'> {
  readonly node: string;
  /** Whether the property cites the step. */
  readonly isEvidence: boolean;
  readonly lines: readonly ExecutedLine[];
}

interface ScoredLine extends ExecutedLine {
  readonly step: ObservedStep;
  readonly score: number;
}

const MAX_FILES = 5;
const MAX_LINES = 8;

/** The weight of a step, relative to the next one in the chain. */
const DECAY = 0.4;

const ROLE_WEIGHTS: Readonly<Record<ExecutedLine['role'], number>> = { effect: 4, decision: 3, context: 1 };

/**
 * Selects the lines that are most likely to lead to a bug, the best file first. Late steps and cited steps weigh most.
 * Within a step, code weighs less the more of the `samples` execute it too (its inverse document frequency), which
 * removes dispatchers, wrappers and constructors without knowing them.
 */
export function rankLines(
  steps: readonly ObservedStep[],
  samples: readonly (readonly ExecutedLine[])[],
): readonly CodeLine[] {
  const scored = scoredLines(steps, samples).sort((a, b) => b.score - a.score);
  const totals = new Map<string, number>();
  for (const { file, score } of scored) totals.set(file, (totals.get(file) ?? 0) + score);
  const files = [...totals]
    .sort(([, a], [, b]) => b - a)
    .slice(0, MAX_FILES)
    .map(([file]) => file);

  // Each file gets its best line. The remaining room goes to further effects.
  const best = files.flatMap((file) => scored.find((line) => line.file === file) ?? []);
  const effects = scored.filter(({ file, role }) => role === 'effect' && files.includes(file));
  const candidates = firstOfEach([...best, ...effects], locationOf);
  return firstOfEach(candidates, ({ step, file, action }) => `${steps.indexOf(step)} ${file} ${action}`)
    .slice(0, MAX_LINES)
    .sort((a, b) => files.indexOf(a.file) - files.indexOf(b.file))
    .map(({ step, role: _role, score: _score, ...line }) => ({ at: step.at, node: step.node, ...line }));
}

/** Divides the weight of each step among its distinct lines. */
function scoredLines(
  steps: readonly ObservedStep[],
  samples: readonly (readonly ExecutedLine[])[],
): ScoredLine[] {
  const executed = samples.map((lines) => new Set(lines.flatMap((line) => [line.file, locationOf(line)])));
  const rarity = (key: string): number =>
    Math.log((samples.length + 1) / Math.max(1, executed.filter((keys) => keys.has(key)).length));
  return steps
    .filter(({ lines }) => lines.length > 0)
    .reverse()
    .flatMap((step, age) => {
      const byRole = step.lines.toSorted((a, b) => ROLE_WEIGHTS[b.role] - ROLE_WEIGHTS[a.role]);
      const lines = firstOfEach(byRole, locationOf).map((line) => {
        return {
          ...line,
          step,
          score: ROLE_WEIGHTS[line.role] * rarity(line.file) * rarity(locationOf(line)),
        };
      });
      const total = lines.reduce((sum, { score }) => sum + score, 0);
      const weight = DECAY ** age + (step.isEvidence ? 1 : 0);
      return lines.map((line) => ({ ...line, score: (weight * line.score) / total }));
    });
}

/** Identifies a line: `vote.ts:12`. */
export function locationOf({ file, line }: ExecutedLine): string {
  return `${file}:${line}`;
}

function firstOfEach<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  return groupBy(items, keyOf).map(([first]) => first);
}
