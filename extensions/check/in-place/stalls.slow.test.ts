import { expect, it, vi } from 'vitest';
import { plainPaint } from '../../../reports/index.ts';
import { LEFT_BY_STALL } from '../check-report.ts';
import { checkVerdict } from '../check-verdict.ts';
import { checkSummary } from '../report/check-summary.ts';
import { ProbeAgenda } from './experiments/probe-agenda.ts';
import { check, sending } from './testing/check-in-memory.ts';
import type { Tests } from './testing/check-in-memory.ts';
import { inVirtualTime } from './testing/virtual-time.ts';

/** Tests with one file for each request, in a process that stalls at the end of a file if it has had a fault. */
const stalling =
  (...lines: string[]): Tests =>
  async (service) => {
    const testFiles = lines.map((_line, at) => ({ kind: 'planned', file: `/${at}.test.js` }));
    for (const [at, line] of lines.entries()) {
      const file = `/${at}.test.js`;
      testFiles.push({ kind: 'started', file });
      await service.send(line);
      const request = service.agent.damagedBy;
      if (request !== null)
        return {
          exit: 'exit code 137',
          testFiles,
          stall: { pid: 7, testFile: file, request, symptom: 'idle' },
        };
    }
    return { testFiles };
  };

const LINES = ['GET /report', 'POST /visits', 'POST /likes', 'POST /orders'];

it(
  'runs all races of a request before its faults',
  inVirtualTime(async () => {
    const record = vi.spyOn(ProbeAgenda.prototype, 'record');
    await check(sending('POST /add/sold', 'PUT /add/sold'));
    const kinds = record.mock.calls.map(([{ probe }]) => probe.kind);
    expect(kinds.join(' ')).toMatch(/^race break race (?:race )+break$/);
  }),
);

it(
  'finds the same in tests that stall after each fault as in tests that do not',
  inVirtualTime(async () => {
    const { ids, probes } = await check(sending(...LINES));
    const report = await check(stalling(...LINES));
    expect(ids).toContain('half-done POST /orders');
    expect(report).toMatchObject({ ids, probes });
    expect(checkVerdict(report).undecided).toMatchObject([{ id: 'unchecked stalls' }]);
    expect(report.passes.map(({ agent }) => agent.damagedBy)).toEqual([
      'POST /visits',
      null,
      'POST /likes',
      'POST /orders',
    ]);
  }),
);

it(
  'names the routes whose faults are left after the last pass',
  inVirtualTime(async () => {
    const report = await check(stalling(...['a', 'b', 'c', 'd', 'e'].map((name) => `POST /visits/${name}`)));
    expect(report.partlyChecked).toEqual([{ route: 'POST /visits/e', reason: LEFT_BY_STALL }]);
    expect(checkSummary(report, plainPaint, false).join('\n')).not.toContain('raise --for');
  }),
);

it(
  'names the stalled process and the files that a single pass has not run',
  inVirtualTime(async () => {
    const report = await check(stalling(...LINES), { isSinglePass: true });
    const summary = checkSummary(report, plainPaint, false).join(' ').replace(/\s+/g, ' ');
    expect(summary).toMatch(/INCOMPLETE .* ended the process of \S+1.test.js, .* with POST \/visits/);
    expect(summary).toMatch(/did not run: \S+2.test.js, \S+3.test.js /);
  }),
);

it(
  'races the requests of a known route that come after a stall',
  inVirtualTime(async () => {
    const lines = ['POST /visits', 'POST /visits', 'POST /visits'];
    const { probes } = await check(sending(...lines));
    expect(await check(stalling(...lines))).toMatchObject({ probes });
  }),
);
