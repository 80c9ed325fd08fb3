import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { QUEUE_SYSTEM } from '../../cli/testing/queue-system.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { Page } from '../../reports/page/viewer/testing/open-page.ts';
import { createBackend } from '../create-backend.ts';

const FAULTS = `
name: faults
summary: an isolation, a crash and a restart
system: controllers
cluster: { nodes: 3 }
duration: 12s
recovery: 5s
faults:
  - { at: 4s, isolate: ctrl1, for: 3s }
  - { at: 9s, crash: ctrl2 }
  - { at: 11s, start: ctrl2 }
`;

const CLUSTER = '--scenario ./faults.yaml';
const TOO_SLOW = '--system ./queue.ts --objective waitMs.max=1.09s --no-shrink';

/** Matches the rows that name files or further commands, and the count of the steps that only the page has room for. */
const TERMINAL_ONLY = /^ {2}(?:report|html|replay|next|explain|retest) +\S.*$|… \d+ more steps/gm;

/** Matches the steps and source lines of a failure. A campaign's page links to the run's page, which has them. */
const STEP = /^ {2}\d+:\d\d\.\d+ .*$/gm;

/** Matches a seed, a hash, a time of the run, or a number with its unit or the first word of what it counts. */
const FIGURE =
  /\bseeds \d+\.\.\d+|\bseed \d+|\bhash \w+|\b\d+:\d\d(?:\.\d+)?|(?<![\w.,:/-])\d(?:[\d.,–/]*\d)?(?: [a-zµ%]+)?/g;

/** Runs the command, and returns the texts of its summary and of the HTML report that this names. */
async function outputsOf(options: string): Promise<{ readonly terminal: string; readonly page: string }> {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  writeFileSync(join(sandbox.directory, 'faults.yaml'), FAULTS);
  writeFileSync(join(sandbox.directory, 'queue.ts'), QUEUE_SYSTEM);
  await sandbox.run(createBackend(sandbox.host()), ...options.split(' '), '--report');
  const [, path = sandbox.stderr] = [...sandbox.stdout.matchAll(/^ {2}html +(.*)$/gm)].at(-1) ?? [];
  const html = readFileSync(join(sandbox.directory, path), 'utf8');
  const markup = html.includes('data-run') ? (await Page.open(html)).find('#page').innerHTML : html;
  const page = markup
    .replace(/<style>[^]*?<\/style>|<[^>]+>/g, ' ')
    .replace(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)))
    .replace(/\s+/g, ' ');
  // The real time differs, because a page is written before the command ends.
  const terminal = sandbox.stdout.replace(TERMINAL_ONLY, '').replace(/(?<=events|runs) in [\d.]+ \w+/g, '');
  return { terminal: options.includes('--seeds') ? terminal.replace(STEP, '') : terminal, page };
}

it.each([
  ['a passing run', `${CLUSTER} --seed 1`, '2 faults'],
  ['a failing run', `${TOO_SLOW} --seed 1`],
  ['a passing campaign', `${CLUSTER} --seeds 1..2 --jobs 1`],
  ['a failing campaign', `${TOO_SLOW} --seeds 1..6 --jobs 1`],
  [
    'a comparison',
    '--system ./queue.ts --vary delay=1s..3s:1s --objective waitMs.max=2.5s --seeds 1..3 --jobs 1',
  ],
])(
  'the page of %s has each seed, count and figure of its terminal text',
  async (_, options, faults?: string) => {
    const { terminal, page } = await outputsOf(options);
    const figures = terminal.match(FIGURE) ?? [];
    expect(figures.length).toBeGreaterThan(5);
    // The list of faults has those that the terminal counts by kind, and no restart.
    if (faults !== undefined) expect(page).toMatch(new RegExp(`1 isolation, 1 crash .* ${faults} `));
    const shown = page.match(FIGURE) ?? [];
    // A line of the terminal may end between a number and its word.
    const isShown = (figure: string): boolean => shown.some((each) => `${each} `.startsWith(`${figure} `));
    expect(
      figures.filter((figure) => !isShown(figure)),
      terminal,
    ).toEqual([]);
  },
);
