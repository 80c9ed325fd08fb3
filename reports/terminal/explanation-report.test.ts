import { expect, it } from 'vitest';
import { MOST_PARTS, SECOND } from '../../sim/index.ts';
import type { ExplainedWait, Explanation } from '../run/explanation.ts';
import { sampleCrash, sampleExplanation, sampleWait } from '../testing/sample-explanation.ts';
import { titledReports } from '../testing/titled-reports.ts';
import { explanationReport, waitsOfPage } from './explanation-report.ts';
import { plainPaint } from './paint.ts';

const removal = { at: 9 * SECOND, position: 0, words: 'remove bob' };
const removals = (length: number) => Array.from({ length }, () => removal);
const waitAt = (second: number, change: Partial<ExplainedWait> = {}): ExplainedWait => ({
  ...sampleWait,
  from: second * SECOND,
  until: (second + 2) * SECOND,
  ...change,
});

it('words each kind of explanation', async () => {
  const remedies = [
    { setting: 'timeout', value: SECOND, isTime: true, isDefault: true },
    { setting: 'retries', value: 3, isTime: false, isDefault: false },
  ];
  const text = titledReports<Partial<Explanation>>(
    {
      'Waits are grouped by their causes': {
        waits: [
          waitAt(10),
          waitAt(20, { parts: [removal], clients: ['a', 'b', 'c'] }),
          waitAt(30, {
            parts: [sampleCrash, removal],
            kind: 'late',
            clients: ['a', 'b', 'c', 'd', 'e'],
            since: 5 * SECOND,
            left: 0.25,
            remedies,
          }),
          waitAt(40, { parts: [removal, sampleCrash] }),
        ],
      },
      'No fault is needed': {
        usual: { start: Infinity, outage: 0, answer: 0 },
        waits: [
          waitAt(10, { because: 'no-fault', parts: [], remedies }),
          waitAt(20, { because: 'no-fault', parts: [], again: { times: 0, of: 0 } }),
        ],
      },
      'No cause is found': {
        waits: [
          waitAt(10, { because: 'chance' }),
          ...[0, MOST_PARTS, MOST_PARTS + 1].map((count) =>
            waitAt(20 + count, { because: 'unknown', parts: removals(count) }),
          ),
        ],
      },
      'Time runs out': { waits: [], open: [sampleWait], ending: 'time' },
      'Interrupted at once': { waits: [], usual: null, ending: 'interrupted' },
      'Nobody waited': { waits: [], usual: null },
    },
    (change) => explanationReport({ ...sampleExplanation, ...change }, plainPaint),
  );
  await expect(text).toMatchFileSnapshot('../golden/explanations.txt');
});

it('gives the HTML report only proven causes', () => {
  const waits = waitsOfPage({
    ...sampleExplanation,
    waits: [sampleWait, waitAt(20, { because: 'unknown' })],
    open: [waitAt(30)],
  });
  expect(waits.map(({ from, causes }) => [from / SECOND, causes])).toEqual([
    [10, [{ at: 9 * SECOND, words: 'crash ann' }]],
    [20, []],
    [30, []],
  ]);
});
