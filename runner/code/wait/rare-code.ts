import type { WaitEntry } from '../../../reports/index.ts';
import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import type { ExecutedLine } from '../executed-lines.ts';
import { locationOf } from '../rank-lines.ts';
import { functionOf } from './deciding-line.ts';
import { isRecent } from './step-log.ts';
import type { LoggedStep } from './step-log.ts';
import { countOf } from './thin-steps.ts';
import { isInScope, isInvolved } from './wait.ts';
import type { Wait } from './wait.ts';

/** One step that stands for all with its signature, either in the wait or before it. */
interface Sample {
  readonly step: LoggedStep;
  /** The number of steps that it stands for. */
  readonly count: number;
  readonly isInScope: boolean;
  readonly lines: readonly ExecutedLine[];
}

/** The maximum number of samples of the wait, and of the time before. Each is executed again, which takes milliseconds. */
const MAX_SAMPLES = 110;

/** A line that more than this share of the earlier steps have executed is not rare. */
const MAX_SHARE = 0.2;

const ROLE_WEIGHTS: Readonly<Record<ExecutedLine['role'], number>> = {
  effect: 1.7,
  decision: 1.4,
  context: 1,
};

/** The factor by which one word of the violation that no other function has raises a function's score. */
const WORD_WEIGHT = 4;

/** The number of first letters by which words are compared, so that `reserved` matches `reservation`. */
const STEM_LENGTH = 5;

/**
 * Returns the lines that ran during a wait and rarely before it, at most one for each file and the most suspicious first. A line
 * weighs more if its step concerns the violation, if its file serves the property's subsystem alone, and if the name of its
 * function or file shares words with `description`. The functions that are already `shown` are left out.
 */
export function rareEntries(
  wait: Wait,
  description: string,
  shown: readonly WaitEntry[],
): readonly WaitEntry[] {
  const { during, before } = samplesOf(wait);
  const earlier = new Map<string, { samples: number; steps: number }>();
  for (const { lines, count } of before)
    for (const location of new Set(lines.map(locationOf))) {
      const { samples = 0, steps = 0 } = earlier.get(location) ?? {};
      earlier.set(location, { samples: samples + 1, steps: steps + count });
    }
  const stepsBefore = countOf(before);
  const specificityOf = fileSpecificity([...during, ...before]);
  const [fileRarityOf, functionRarityOf] = [
    rarityAmongInputs([...during, ...before], ({ file }) => file),
    rarityAmongInputs([...during, ...before], functionOf),
  ];
  const matchOf = wordMatches(
    description,
    during.flatMap(({ lines }) => lines),
  );
  const known = new Set(shown.flatMap(({ line }) => (line === undefined ? [] : functionOf(line))));
  const scored = during.flatMap((sample) =>
    sample.lines.flatMap((line) => {
      const { samples = 0, steps = 0 } = earlier.get(locationOf(line)) ?? {};
      if (steps > MAX_SHARE * stepsBefore || known.has(functionOf(line))) return [];
      const rarity =
        Math.log((before.length + 2) / (samples + 1)) * fileRarityOf(line) * functionRarityOf(line);
      const weight = relevanceOf(wait, sample) * ROLE_WEIGHTS[line.role] * specificityOf(line.file) ** 2;
      return [{ step: sample.step, line, score: rarity * weight * (1 + WORD_WEIGHT * matchOf(line)) }];
    }),
  );
  return groupBy(
    scored.sort((a, b) => b.score - a.score),
    ({ line }) => line.file,
  ).map(([{ step, line }]) => ({ at: step.at, node: step.node, line }));
}

/** Samples the steps. If there are too many signatures, it keeps the most relevant of the wait, and the commonest before it. */
function samplesOf(wait: Wait): Record<'during' | 'before', readonly Sample[]> {
  const sampleOf = (step: LoggedStep, count: number): Omit<Sample, 'lines'> => ({
    step,
    count,
    isInScope: isInScope(wait, step),
  });
  const recent = wait.steps.filter((step) => isRecent(wait, step));
  const during = groupBy(recent, ({ signature }) => signature).map((all) =>
    sampleOf(
      all.find(({ node, at }) => at >= wait.since && isInvolved(wait, node)) ??
        all.find(({ node }) => isInvolved(wait, node)) ??
        all[0],
      countOf(all),
    ),
  );
  const before = groupBy(
    wait.steps.slice(0, wait.steps.length - recent.length).reverse(),
    ({ signature }) => signature,
  ).map((all) => sampleOf(all[0], countOf(all)));
  const executed = (samples: readonly Omit<Sample, 'lines'>[]): readonly Sample[] =>
    samples.slice(0, MAX_SAMPLES).map((sample) => ({ ...sample, lines: wait.linesOf(sample.step) }));
  return {
    during: executed(during.sort((a, b) => relevanceOf(wait, b) - relevanceOf(wait, a))),
    before: executed(before.sort((a, b) => b.count - a.count)),
  };
}

/** A start runs some code of every part, whatever the wait is for. */
function relevanceOf(wait: Wait, sample: Omit<Sample, 'lines'>): number {
  const { node, cause } = sample.step;
  return (sample.isInScope ? 2 : 1) * (isInvolved(wait, node) ? 2 : 1) * (cause === 'start' ? 0.3 : 1);
}

/** Returns the inverse document frequency of a line's file or function among the kinds of input. It is low for helpers that all steps call. */
function rarityAmongInputs(
  samples: readonly Sample[],
  keyOf: (line: ExecutedLine) => string,
): (line: ExecutedLine) => number {
  const causes = new Map<string, Set<string>>();
  for (const { step, lines } of samples)
    for (const key of new Set(lines.map(keyOf))) causes.getOrInsert(key, new Set<string>()).add(step.cause);
  const all = new Set(samples.map(({ step }) => step.cause)).size;
  return (line) => Math.log((all + 1) / (causes.get(keyOf(line))?.size ?? 1));
}

/** Returns how exclusively the steps of the subsystem execute each file, from 0 to 1. */
function fileSpecificity(samples: readonly Sample[]): (file: string) => number {
  const [inside, outside] = [true, false].map((wanted) => {
    const some = samples.filter((sample) => sample.isInScope === wanted);
    const files = some.flatMap(({ lines }) => [...new Set(lines.map((line) => line.file))]);
    const uses = Map.groupBy(files, (file) => file);
    // The addend keeps a file that only a few samples execute from counting as exclusive.
    return (file: string): number => ((uses.get(file)?.length ?? 0) + 0.1) / (some.length + 1);
  }) as [(file: string) => number, (file: string) => number];
  const hasOutside = samples.some((sample) => !sample.isInScope);
  return (file) => (hasOutside ? inside(file) / (inside(file) + outside(file)) : 1);
}

/** Returns how many words of a text the names of each line's file and function have. A word counts less the more functions have it. */
function wordMatches(text: string, lines: readonly ExecutedLine[]): (line: ExecutedLine) => number {
  const wanted = stemsOf(text);
  const matches = groupBy(lines, functionOf).map(([line]) => ({
    key: functionOf(line),
    stems: [...stemsOf(`${line.file} ${line.inFunction ?? ''}`)].filter((stem) => wanted.has(stem)),
  }));
  const weightOf = (stem: string): number =>
    1 - Math.log(matches.filter(({ stems }) => stems.includes(stem)).length) / Math.log(matches.length + 1);
  const sums = new Map(
    matches.map(({ key, stems }) => [key, stems.reduce((sum, stem) => sum + weightOf(stem), 0)]),
  );
  return (line) => sums.get(functionOf(line)) ?? 0;
}

function stemsOf(text: string): ReadonlySet<string> {
  const words = text.match(/[A-Z][a-z]{3,}|[a-z]{4,}|[A-Z]{4,}/g) ?? [];
  return new Set(words.map((word) => word.toLowerCase().slice(0, STEM_LENGTH)));
}
