import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { createBackend } from '../../../runner/create-backend.ts';
import type { Sandbox } from '../../../cli/testing/sandbox.ts';
import { unpacked } from './released-project.ts';
import { projectOf } from './stored-files.ts';

interface Header {
  readonly scenario: string;
  readonly seed: number;
  readonly plan: { readonly faults: readonly unknown[]; readonly requests: readonly unknown[] };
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

/** Checks that a scenario file gives the plan of the trace that a release wrote with it. */
export async function expectSamePlan(sandbox: Sandbox, file: string, trace: string): Promise<void> {
  const [{ seed, scenario, plan }] = linesOf(sandbox, trace) as [Header];
  const options = ['--seed', String(seed), '--trace', '--no-shrink', '--out', 'today'];
  await run(sandbox, '--scenario', `./${file}`, ...options);
  const [today] = linesOf(sandbox, `today/${scenario}-${seed}/trace.jsonl`) as [Header];
  expect(today.plan).toEqual(plan);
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
  expect(events.filter(({ t }) => !sandbox.stdout.includes(shownTime(t)))).toEqual([]);
  expect(await run(sandbox, 'show', path)).toBe(0);
  for (const format of ['shiviz', 'perfetto', 'mermaid'])
    expect(await run(sandbox, 'show', path, '--export', format)).toBe(0);
}
