import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { PLANS } from './testing/page-plans.ts';
import type { PagePlan } from './testing/page-plans.ts';
import { Reader } from './testing/reader.ts';
import { ROOT, manual, readme, timeless } from './testing/readme.ts';

/* Follows each page of the manual block by block, as a new user would, and expects each command's exit code. */

const BLOCK = /^(?:<!-- (\w+): (.*) -->\n\n)?```(\w+)\n([^]*?)^```/gm;

const PAGES = [['README.md', readme] as const, ...manual].filter(
  ([path, page]) => path !== 'CONTRIBUTING.md' && /^```(?:sh|yaml)$|<!-- file: /m.test(page),
);

const reader = new Reader();

beforeAll(() => reader.install(), 600_000);
beforeEach(() => reader.reset());
afterAll(() => reader.remove());

/** Splits a block into its commands. A script, which has indented lines, is one. */
function commandsIn(block: string): readonly string[] {
  return /^ /m.test(block) ? [block] : block.trimEnd().split(/\n| && /);
}

/** Cuts the campaigns of a command short, since some take hours. Its exit code must stay the same. */
function shortened(command: string, { seeds = 2 }: PagePlan): string {
  return command
    .replace(/(?<=--seeds 1\.\.)\d+/, (last) => String(Math.min(Number(last), seeds)))
    .replace(/--shard \S+/, '--shard 1/1')
    .replace(/--for \S+/, '--for 10s')
    .replace(/(?<=--scenario \S+ )--for 10s/, '--for 10m --seeds 1..10')
    .replace(/(?<!--seeds.*)--vary(?!.*--seeds)/, `--seeds 1..${seeds} --vary`)
    .replace(/(?<!(?:replay|why) .*)--mutant|--system \.\/leader-online/, '--shrink-for 10s $&');
}

/** Follows a page, and fails at the first block that does not work. */
function follow(page: string, plan: PagePlan): void {
  const { isTutorial, before = {}, after = [], failing = {}, scenario: rest = {}, elsewhere = [] } = plan;
  const unused = new Set<unknown>([...Object.keys(before), ...elsewhere]);
  let output = '';
  const run = (command: string): void => {
    const other = elsewhere.find(([pattern]) => pattern.test(command));
    if (other !== undefined) return void unused.delete(other);
    for (const [part, commands] of Object.entries(before))
      if (command.includes(part) && unused.delete(part)) for (const each of commands) reader.run(each);
    output = reader.run(isTutorial ? command : shortened(command, plan));
  };
  for (const { 0: whole, 1: marker, 2: name = '', 3: language, 4: text = '', index } of page.matchAll(
    BLOCK,
  )) {
    if (language === 'sh') commandsIn(text).forEach(run);
    else if (marker === 'file') reader.save(name, text);
    else if (marker === 'change') reader.change(name, text);
    else if (isTutorial && marker === 'transcript')
      expect(timeless(output).join('\n')).toContain(timeless(text).join('\n'));
    else if (isTutorial) expect.fail(`a block that this test cannot follow:\n${whole}`);
    else if (language === 'yaml' && rest !== null) {
      const scenario = {
        name: `part-${index}`,
        summary: 'a part of a scenario',
        ...rest,
        ...(parse(text) as object),
      };
      reader.save(`${scenario.name}.yaml`, stringify(scenario));
      const lockstep = 'upgradeFrom' in scenario ? 'npm run sim --' : 'npx lockstep';
      run(
        `${lockstep} --scenario ./${scenario.name}.yaml --no-shrink # exit code ${failing[scenario.name] ?? 0}`,
      );
    }
  }
  for (const command of after) reader.run(command);
  expect([...unused], 'parts of the plan that match no command').toEqual([]);
  expect(elsewhere.map(([, test]) => test).filter((test) => !existsSync(join(ROOT, test)))).toEqual([]);
}

it.each(PAGES)('%s works as written', { timeout: 0 }, (path, page) => {
  follow(page, PLANS[path] ?? {});
});

it.each([
  ['an unknown option', '```sh\nnpx lockstep --sead 1\n```', /--sead[^]*expected 2 to be/],
  ['an unknown key', '```yaml\ndurration: 5s\n```', /durration[^]*expected 2 to be/],
  [
    'a failure that does not occur',
    '```sh\nnpx lockstep list scenarios # exit code 1\n```',
    /expected \+?0 to be 1/,
  ],
])('a page with %s fails', { timeout: 0 }, (_, page, message) => {
  expect(() => follow(page, {})).toThrow(message);
});
