import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { formatFault, formatFired } from '../../../sim/format/text/fault.ts';
import { moment } from '../../../sim/format/text/number-format.ts';
import type { ArmableFault, TraceEvent } from '../../../sim/index.ts';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));

/** One step of a screen, with its lines joined. */
interface Row {
  readonly time: string;
  readonly name: string;
  readonly text: string;
}

/** The first screen of a shrunk failure, compared with the files of that run. */
interface ShrunkScreen {
  readonly text: string;
  /** The number of lines from the campaign's verdict to the failure's last command. */
  readonly lines: number;
  /** The number of faults and requests in the scenario file. */
  readonly itemsInFile: number;
  /** The number of those that have a step of their own, plus the counts of the groups. */
  readonly itemsShown: number;
}

/** Runs a campaign until it fails, lets it shrink the failure, and reads its first screen. */
export function shrunkScreen(...options: readonly string[]): ShrunkScreen {
  const out = mkdtempSync(join(tmpdir(), 'lockstep-screen-'));
  onTestFinished(() => rmSync(out, { recursive: true, force: true }));
  const argv = ['cli/launch.mjs', 'sim', ...options, '--until-failure', '--jobs', '1', '--out', out];
  const { stdout, stderr, status } = spawnSync(process.execPath, argv, { cwd: ROOT, encoding: 'utf8' });
  expect(status, stdout + stderr).toBe(1);
  const [, text = '', folder = ''] =
    /^(VIOLATED[^]*?\n {2}keep .* --scenario (\S+)scenario\.yaml.*)/m.exec(stdout) ?? [];
  expect(text, stdout).not.toBe('');
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8');
  const { faults = [], requests = [] } = parse(read('scenario.yaml')) as Record<
    string,
    unknown[] | undefined
  >;
  const events = read('shrunk/trace.jsonl')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as TraceEvent);
  const itemsShown = countShown(rowsOf(text), events);
  return { text, lines: text.split('\n').length, itemsInFile: faults.length + requests.length, itemsShown };
}

function rowsOf(screen: string): readonly Row[] {
  const [steps = ''] = screen.split(/\n\n {2}(?:State at|Code that)/);
  return Array.from(
    steps.matchAll(/^ +(\d+:\d\d\.\d{6}) {2}(\S+) +(.*(?:\n {16,}.*)*)/gm),
    ([, time = '', name = '', text = '']) => ({ time, name, text: text.replace(/\s+/g, ' ') }),
  );
}

/** Counts the plan's events that have a row of their own, and adds the counts of the rows that are groups. */
function countShown(rows: readonly Row[], events: readonly TraceEvent[]): number {
  const sizeOf = ({ text }: Row): number => Number(/^(\d+) × /.exec(text)?.[1] ?? 0);
  const unused = new Set(rows.filter((row) => sizeOf(row) === 0));
  const single = events.filter((event) => {
    const row = [...unused].find((each) => isRowOf(event, each));
    return row !== undefined && unused.delete(row);
  });
  return rows.reduce((sum, row) => sum + sizeOf(row), single.length);
}

function isRowOf({ e, t, node, from, fault, effects = [] }: TraceEvent, { time, name, text }: Row): boolean {
  if (e === 'skipped') return time === moment(t) && text.includes('is skipped');
  if (e === 'fault') {
    const planned = fault as ArmableFault;
    // A long description may have been shortened.
    const isAt = (label: string): boolean => name === 'fault' && text.startsWith(label.slice(0, 36));
    return (
      (time === moment(t) && isAt(formatFault(planned))) || ('when' in planned && isAt(formatFired(planned)))
    );
  }
  // A step that saves has the time at which its save ends.
  const ends = (effects as readonly { save?: number }[]).map(({ save = 0 }) => moment(t + save));
  return from === null && name === node && [moment(t), ...ends].includes(time);
}
