import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import { measureCoverage } from './coverage.ts';
import { drawSample } from './draw-sample.ts';
import { formatResult, formatSummary } from './format-results.ts';
import type { Result } from './format-results.ts';
import type { Mutation } from './mutation.ts';
import { positive } from './positive.ts';
import { selectTests } from './select-tests.ts';
import { sourcesOf, trackedFiles } from './sources.ts';
import { tryMutation } from './try-mutation.ts';
import { Workspace } from './workspace.ts';

/* Mutation testing of Lockstep's own code. CONTRIBUTING.md describes it. */

const FOLDERS = 'core sim scenarios programs reports live experiments runner check cli gates'.split(' ');

const options = new Command('mutations')
  .requiredOption('--seed <text>', 'decides the sample; the same seed continues an earlier run')
  .option('--count <number>', 'the number of mutations, which the folders share equally', positive, 33)
  .option('--folders <folder...>', 'the top folders to mutate', FOLDERS)
  .option('--budget <seconds>', 'the max duration of the tests for one mutation', positive, 90)
  .option('--jobs <number>', 'the number of clones that run tests', positive, availableParallelism())
  .option('--survivors', 'try the survivors of an earlier run again')
  .parse()
  .opts<{ seed: string; count: number; folders: string[]; budget: number; jobs: number; survivors?: true }>();

const saved = join('build/mutations', encodeURIComponent(options.seed));
mkdirSync(saved, { recursive: true });
const workspaces = Array.from({ length: options.jobs }, () => new Workspace());
process.on('exit', () => workspaces.forEach((workspace) => workspace.remove()));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));

const sample = await savedOr('sample', drawFromFolders);
const { tests, reachedBy } = await savedOr('coverage', () => measureCoverage(sample, workspaces));
for (const { file } of tests.filter(({ hasFailed }) => hasFailed))
  print(`${file} fails without a mutation, and is not used`);

const results: Result[] = [];
const pending = sample.entries();
await Promise.all(
  workspaces.map(async (workspace) => {
    for (const [number, mutation] of pending) results[number] = await resultOf(workspace, number, mutation);
  }),
);
print(`\n${formatSummary(results)}`);

async function resultOf(workspace: Workspace, number: number, mutation: Mutation): Promise<Result> {
  const reaching = reachedBy[number];
  if (reaching === undefined) throw new Error(`${saved} has no coverage for mutation ${number}`);
  const attempt = async (): Promise<Result> => {
    // A test that is newer than the coverage has no duration yet.
    const added = trackedFiles('*.test.ts', ':!*.long.test.ts', ':!dev/')
      .filter((file) => !tests.some((test) => test.file === file))
      .map((file) => ({ file, hasFailed: false, seconds: 0 }));
    const selection = selectTests(mutation.file, reaching, [...tests, ...added], options.budget);
    const result = { mutation, outcome: await tryMutation(workspace, mutation, selection, reaching.length) };
    print(formatResult(result));
    return result;
  };
  const isValid = ({ outcome }: Result): boolean => !(options.survivors && outcome.kind === 'survived');
  return savedOr(`result-${number}`, attempt, isValid);
}

async function drawFromFolders(): Promise<Mutation[]> {
  const { folders, count, seed } = options;
  const drawn: Mutation[] = [];
  for (const [index, folder] of folders.entries()) {
    const share = Math.ceil((count - drawn.length) / (folders.length - index));
    drawn.push(...(await drawSample(sourcesOf(folder), share, `${seed} ${folder}`)));
  }
  return drawn;
}

/** Returns the value that an earlier run with this seed has saved, or else computes and saves it. */
async function savedOr<Value>(
  name: string,
  compute: () => Promise<Value>,
  isValid: (value: Value) => boolean = () => true,
): Promise<Value> {
  const file = join(saved, `${name}.json`);
  const earlier = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Value) : undefined;
  if (earlier !== undefined && isValid(earlier)) return earlier;
  const value = await compute();
  writeFileSync(file, JSON.stringify(value));
  return value;
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
