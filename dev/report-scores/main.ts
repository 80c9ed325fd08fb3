import { availableParallelism } from 'node:os';
import { Command, Option } from 'commander';
import { groupBy } from '../../sim/primitives/values/group-by.ts';
import { positive } from '../mutations/positive.ts';
import { bugOfPatch, categoryOf, knownBugs } from './bugs.ts';
import type { Bug, Category } from './bugs.ts';
import { firstFailure } from './first-screen.ts';
import type { ShownFailure } from './first-screen.ts';
import { scoreOf } from './score.ts';
import type { Score } from './score.ts';

/* Scores the first screens of failures against the lines that their bugs change. CONTRIBUTING.md describes it. */

const CATEGORIES = ['liveness', 'safety'] as const;

/**
 * The least shares of the known bugs' screens that name the changed file, and the changed function. They apply to searches with
 * `--seeds`, and lie a little below the figures in docs/evidence.md.
 */
const FLOORS: Readonly<Record<Category, { readonly file: number; readonly function: number }>> = {
  liveness: { file: 0.43, function: 0.14 },
  safety: { file: 0.47, function: 0.25 },
};

/** Fewer screens than this say too little to be held to the floors. */
const MIN_SCREENS = 30;

const command = new Command('score-reports')
  .argument(
    '[patch...]',
    'files with the output of git diff, each with one bug in core/. Default: the known bugs',
  )
  .option('--scenario <name>', 'the scenario for the patches', 'chaos')
  .option('--properties <selection>', 'the properties for the patches', 'all')
  .option(
    '--seeds <range>',
    'the seeds that may find each bug. Default: 1..5 for a patch, and the stored scenario for a known bug',
  )
  .addOption(new Option('--category <name>', 'only the known bugs of one category').choices(CATEGORIES))
  .option('--count <number>', 'a sample of this many known bugs of each category', positive)
  .option('--seed <text>', 'decides the sample', '1')
  .option('--only <id...>', 'only these known bugs')
  .option('--shrink', 'scores the screen of the shrunk run')
  .option('--print', 'prints each screen')
  .option('--jobs <number>', 'the number of processes', positive, availableParallelism())
  .parse();
const options = command.opts<{
  scenario: string;
  properties: string;
  seeds?: string;
  category?: Category;
  count?: number;
  seed: string;
  only?: string[];
  shrink?: true;
  print?: true;
  jobs: number;
}>();

const { scenario, seeds, properties } = options;
const bugs: readonly Bug[] =
  command.args.length > 0
    ? command.args.map((file) => bugOfPatch(file, { scenario, seeds: seeds ?? '1..5', properties }))
    : CATEGORIES.filter((category) => category === (options.category ?? category)).flatMap((category) =>
        knownBugs(category, options).slice(0, options.count),
      );

const isStored = command.args.length === 0 && seeds === undefined;
const print = (line: string): void => void process.stdout.write(`${line}\n`);
const scores: Record<Category, Score[]> = { liveness: [], safety: [] };
const pending = bugs.values();
await Promise.all(
  Array.from({ length: options.jobs }, async () => {
    for (const bug of pending) {
      let failure: ShownFailure | null;
      try {
        failure = await firstFailure(bug, options.shrink === true);
      } catch (error) {
        // The other bugs are still scored, so that one run shows all that is wrong.
        print(`${bug.name}: NO REPORT. ${String(error)}`);
        process.exitCode = 1;
        continue;
      }
      if (failure === null) {
        print(`${bug.name}: no seed of ${bug.seeds} fails`);
        if (isStored) process.exitCode = 1;
        continue;
      }
      const score = scoreOf(bug, failure);
      scores[categoryOf(failure.property)].push(score);
      const places = `file ${score.file ?? '-'}, function ${score.function ?? '-'}`;
      const cross = score.hasRightCross ? '' : ', WRONG CROSS';
      print(`${bug.name}: seed ${failure.seed} violates ${failure.property}; ${places}${cross}`);
      if (options.print === true) print(failure.output);
    }
  }),
);

for (const category of CATEGORIES) {
  const all = scores[category];
  const [files, functions] = [
    all.filter(({ file }) => file !== null),
    all.filter((each) => each.function !== null),
  ];
  const wrong = all.filter(({ hasRightCross }) => !hasRightCross);
  print(
    `${category}: of ${all.length} screens, ${files.length} name the file, ${functions.length} the function, and ${wrong.length} have a wrong cross`,
  );
  const floor = FLOORS[category];
  const isLow =
    command.args.length === 0 &&
    !isStored &&
    all.length >= MIN_SCREENS &&
    (files.length < floor.file * all.length || functions.length < floor.function * all.length);
  if (isLow) print(`${category}: below the floors of ${100 * floor.file} % and ${100 * floor.function} %`);
  if (wrong.length > 0 || isLow) process.exitCode = 1;
}

for (const group of groupBy(
  CATEGORIES.flatMap((category) => scores[category].flatMap(({ clues }) => clues)),
  ({ kind }) => kind,
)) {
  const lines = group.reduce((sum, clue) => sum + clue.lines, 0) / group.length;
  const [files, functions] = [group.filter(({ file }) => file), group.filter((clue) => clue.function)];
  print(
    `${group[0].kind}: on ${group.length} screens, in ${lines.toFixed(1)} lines, it names the file on ${files.length}, and the function on ${functions.length}`,
  );
}
