import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { expect, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { formatFault, formatFired } from '../../../../sim/format/text/fault.ts';
import { moment } from '../../../../sim/format/text/number-format.ts';
import type { ArmableFault, TraceEvent, TraceHeader } from '../../../../sim/index.ts';
import { MEASURED_BUGS } from '../../known-bugs.ts';
import type { MeasuredScenario } from '../../known-bugs.ts';

const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));

/** One step of a screen, with its lines joined. */
interface Row {
  readonly time: string;
  readonly name: string;
  readonly text: string;
}

/** Returns a seeded sample of the known bugs that a scenario finds. */
export async function sampledBugs(scenario: MeasuredScenario, count: number): Promise<readonly string[]> {
  const subsets = fc.subarray<string>([...MEASURED_BUGS[scenario]], { minLength: count, maxLength: count });
  return (await fc.sample(subsets, { seed: 1, numRuns: 1 })).flat();
}

/**
 * Runs a campaign until it fails, and lets it shrink the failure. Checks that the output up to the failure's last
 * command has at most 40 lines, and that each fault and request of the scenario file has a step of its own or is
 * counted in a group. A history takes the place of the steps for faults and for an operator's actions. Returns the number of those items.
 */
export function expectWholeScreen(options: readonly string[], cwd = ROOT): number {
  const out = mkdtempSync(join(tmpdir(), 'lockstep-screen-'));
  onTestFinished(() => rmSync(out, { recursive: true, force: true }));
  const argv = [
    join(ROOT, 'cli/launch.mjs'),
    'sim',
    ...options,
    '--until-failure',
    '--jobs',
    '1',
    '--out',
    out,
  ];
  const { stdout, stderr, status } = spawnSync(process.execPath, argv, { cwd, encoding: 'utf8' });
  expect(status, stdout + stderr).toBe(1);
  const [, text = '', folder = ''] =
    /^([^]*?\n {2}keep .* --scenario (\S+)scenario\.yaml.*)/.exec(stdout) ?? [];
  expect(text, stdout).not.toBe('');
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8');
  const {
    faults = [],
    requests = [],
    cluster,
  } = parse(read('scenario.yaml')) as {
    faults?: unknown[];
    requests?: unknown[];
    cluster?: { starts?: unknown };
  };
  const [header = '', ...lines] = read('shrunk/trace.jsonl').trimEnd().split('\n');
  const events = lines.map((line) => JSON.parse(line) as TraceEvent);
  // The file lists an operator's requests among its faults, whereas the plan has them among its requests.
  const { plan } = JSON.parse(header) as TraceHeader;
  // The seed draws the starts of a cluster with the key `starts`, so the file does not list them.
  const drawn =
    cluster?.starts === undefined ? [] : plan.faults.filter(({ fault }) => fault.kind === 'start');
  const items = faults.length + drawn.length + requests.length;
  // After the file's requests, the recovery or a property may send its own, and those can be steps too.
  const probes = events.filter(({ from }) => from === null).slice(items - plan.faults.length);
  const others = events.filter((event) => !probes.includes(event));
  const history = /\n {2}history +([^]*?)\n {2}members /.exec(text)?.[1];
  if (history === undefined) expect(countShown(rowsOf(text), others), text).toBe(items);
  else
    expect(history.match(/^ *\d+:\d\d\.\d\d (fault:|\S+ gets) /gm) ?? [], text).toHaveLength(faults.length);
  expect(text.split('\n').length, text).toBeLessThanOrEqual(40);
  return items;
}

function rowsOf(screen: string): readonly Row[] {
  const [steps = ''] = screen.split(/\n\n {2}(?:State at|Code that|Where the|Timers and)/);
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
