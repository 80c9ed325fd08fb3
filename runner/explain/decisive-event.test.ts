import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../sim/index.ts';
import type { PreparedRun } from '../backend/simulation-backend.ts';
import { readTrace } from '../replay/trace-file.ts';
import { openSystem } from '../system/system-backend.ts';
import { openSystemTrace } from '../system/system-trace.ts';
import { asLoaded } from '../testing/loaded-system.ts';
import { CAMPAIGN, temporarySandbox } from '../testing/scripted-campaign.ts';
import { findDecisiveEvent } from './decisive-event.ts';

/** Analyses a counter that exceeds its limit. A rerun takes 1 ms, and fails if it shares the event `decisive`. */
async function analysed(
  decisive: number,
  { limit = 4, forMs = Infinity, edit = (text: string) => text } = {},
) {
  const loaded = asLoaded(
    defineSystem({
      nodes: { a: { timers: [], start: () => 0, step: (count: number) => count + 1 } },
      requests: { a: ['add'] },
      faults: [],
      properties: [always<number>('small', (world) => (world.state('a') ?? 0) <= limit)],
    }),
  );
  const branches: Parameters<PreparedRun['runBranch']>[0][] = [];
  const host = { ...temporarySandbox().host(), clock: () => 5000 + branches.length };
  const [file, lines] = ['trace.jsonl', [] as string[]];
  const prepared = openSystem({ loaded, scenario: null }, CAMPAIGN, host).prepare(1);
  const { result } = await prepared.trace(
    (line) => void lines.push(line),
    () => undefined,
    () => Promise.resolve(),
  );
  writeFileSync(join(host.directory, file), edit(`${lines.join('\n')}\n`));
  const opened = openSystemTrace(readTrace(file, host.directory), loaded, file, host);
  opened.prepared.runBranch = (branch) => {
    branches.push(branch);
    return Promise.resolve(branch.after >= decisive);
  };
  const backend = { openTrace: () => opened, mutants: () => [] };
  const { found } = await findDecisiveEvent({ file, mutant: null, forMs, page: false }, host, backend);
  return { found, branches, violation: result.violation };
}

it('finds the event after which reruns fail, with the same seeds before and after it', async () => {
  const { found, branches, violation } = await analysed(3);
  expect(found).toMatchObject({
    property: 'small',
    last: violation?.event,
    isCertain: false,
    events: { first: { n: 3 }, last: { n: 3 } },
    rise: [
      { after: 2, runs: 26, failed: 0 },
      { after: 3, runs: 26, failed: 26 },
    ],
    runs: branches.length,
    realMs: branches.length,
    next: expect.stringContaining('why trace.jsonl') as unknown,
  });
  expect(new Set(branches.map(({ seed }) => seed)).size).toBe(26);
  expect(Number(branches[0]?.until) - 10 * SECOND).toBe(violation?.atMicros);
});

it('names the whole run if the time ends before the first comparison', async () => {
  const { found } = await analysed(3, { forMs: 9.5 });
  expect(found).toMatchObject({ runs: 10, events: { first: { n: 1 }, last: { n: found.last } } });
});

it('refuses a trace whose run has another hash now', async () => {
  const edit = (text: string): string => text.replace(/"hash":"\w+"/, '"hash":"0123456789abcdef"');
  await expect(analysed(3, { edit })).rejects.toThrow('the run diverges from the trace');
});

it('refuses a run that passes', async () => {
  await expect(analysed(3, { limit: Infinity })).rejects.toThrow('this run violates nothing');
});
