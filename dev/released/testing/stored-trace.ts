import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { parse } from 'yaml';
import { parseScenario } from '../../../scenarios/input/file/parse-scenario.ts';
import { VOCABULARY } from '../../../scenarios/system/known-properties.ts';
import { createBackend } from '../../../runner/create-backend.ts';
import type { Sandbox } from '../../../cli/testing/sandbox.ts';
import { unpacked } from './released-project.ts';
import { projectOf } from './stored-files.ts';

/** A fault or a request of a plan. */
interface Item {
  readonly at: number;
  readonly node?: string;
}

interface Header {
  readonly scenario: string;
  readonly seed: number;
  readonly plan: { readonly faults: readonly Item[]; readonly requests: readonly Item[] };
}

interface Footer {
  readonly verdict: string;
  readonly violation: { readonly property: string } | null;
}

/** The values of a JSON Lines file in the sandbox. */
export function linesOf(sandbox: Sandbox, name: string): unknown[] {
  return readFileSync(join(sandbox.directory, unpacked(sandbox, name)), 'utf8')
    .trim()
    .split('\n')
    .map((line): unknown => JSON.parse(line));
}

const run = (sandbox: Sandbox, ...argv: string[]): Promise<number> =>
  sandbox.run(createBackend(sandbox.host()), ...argv);

/** A trace names its system from the folder in which it was recorded, so this copies that folder to the top. */
function enterProjectOf({ directory }: Sandbox, trace: string): void {
  if (projectOf(trace) !== '.') cpSync(join(directory, projectOf(trace)), directory, { recursive: true });
}

/**
 * Checks that a scenario file gives the plan of the trace that a release wrote with it. A file of the built-in cluster
 * keeps only what it lists, so its other items may differ.
 */
export async function expectSamePlan(sandbox: Sandbox, file: string, trace: string): Promise<void> {
  const [{ seed, scenario, plan }] = linesOf(sandbox, trace) as [Header];
  const options = ['--seed', String(seed), '--trace', '--no-shrink', '--out', 'today'];
  await run(sandbox, '--scenario', `./${file}`, ...options);
  const [today] = linesOf(sandbox, `today/${scenario}-${seed}/trace.jsonl`) as [Header];
  const text = readFileSync(join(sandbox.directory, file), 'utf8');
  const { system = 'raft' } = parse(text) as { readonly system?: string };
  if (/^(?:raft|controllers|either)$/.test(system))
    expect(listedIn(text, today.plan)).toEqual(listedIn(text, plan));
  else expect(today.plan).toEqual(plan);
}

/** Returns the items of a plan that a file of the cluster lists. Unless it names an action's sender, the seed draws one. */
function listedIn(text: string, plan: Header['plan']): readonly Item[] {
  const parsed = parseScenario('stored.yaml', text, VOCABULARY);
  if (!parsed.ok) expect.unreachable(JSON.stringify(parsed.problems));
  const { faults = [], requests = [] } = parsed.scenario;
  const times = new Set([...faults, ...requests].map(({ at }) => at));
  const items = [...plan.faults, ...plan.requests].filter(({ at }) => times.has(at));
  const drawn = new Set(
    faults.flatMap((each) => ('operator' in each && each.by === undefined ? each.at : [])),
  );
  expect(items.length).toBeGreaterThanOrEqual(faults.length + requests.length);
  return items.map((item) => (drawn.has(item.at) ? { ...item, node: 'drawn' } : item));
}

/** Checks that `replay` runs the plan of a trace to its recorded verdict. `isFixed`: the code that wrote it had a known bug. */
export async function expectReplayed(sandbox: Sandbox, trace: string, isFixed = false): Promise<void> {
  const [{ scenario, seed, plan }, ...events] = linesOf(sandbox, trace) as [Header, ...unknown[]];
  const { verdict, violation } = isFixed ? { verdict: 'passed', violation: null } : (events.at(-1) as Footer);
  enterProjectOf(sandbox, trace);
  await run(sandbox, 'replay', unpacked(sandbox, trace), '--json', '--nearby', '1');
  expect(JSON.parse(sandbox.stdout)).toMatchObject({
    scenario,
    seed,
    plan: { faults: plan.faults.length },
    verdict,
    ...(violation === null ? {} : { violation: { property: violation.property } }),
  });
}

/** Formats a time as the text output does: `1:02.500000`. */
function shownTime(micros: number): string {
  const minutes = Math.floor(micros / 60_000_000);
  return `${minutes}:${(micros / 1_000_000 - 60 * minutes).toFixed(6).padStart(9, '0')}`;
}

/** Checks that `show` prints every event of a trace, and writes its page and every export. */
export async function expectShownWhole(sandbox: Sandbox, trace: string): Promise<void> {
  enterProjectOf(sandbox, trace);
  const path = unpacked(sandbox, trace);
  const events = linesOf(sandbox, path).slice(1, -1) as { readonly t: number }[];
  expect(await run(sandbox, 'show', path, '--text')).toBe(0);
  const shown = new Set(sandbox.stdout.match(/\d+:\d\d\.\d{6}/g));
  expect(events.filter(({ t }) => !shown.has(shownTime(t)))).toEqual([]);
  expect(await run(sandbox, 'show', path)).toBe(0);
  for (const format of ['shiviz', 'perfetto', 'mermaid'])
    expect(await run(sandbox, 'show', path, '--export', format)).toBe(0);
}
