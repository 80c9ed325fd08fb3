import { describe, expect, it } from 'vitest';
import type { Finding } from '../../sim/index.ts';
import { passedReport } from '../testing/sample.ts';
import {
  campaignAttentionLines,
  campaignOutageLines,
  unservedLines,
  findingLines,
  mostUsefulFirst,
} from './attention-summary.ts';
import { plainPaint } from './paint.ts';
import { runSummary } from './run-summary.ts';

const finding = (text: string, fields: Partial<Finding> = {}): Finding => {
  return { kind: 'any', subjects: [], text, ...fields };
};
const explained = (text: string): Finding =>
  finding(text, { reason: `found ${text}`, remedy: 'Wait, then retry.' });

describe('the warnings in a summary', () => {
  it('begin with the worst observation, followed by the findings that have a hint', () => {
    const found = [explained('a'), finding('b'), finding('c'), explained('d')];
    expect(mostUsefulFirst(found).map(({ text }) => text)).toEqual(['b', 'a', 'd', 'c']);
  });

  it("do not include the unserved requests of a campaign's clients", () => {
    const unserved = { asked: 900, unserved: 33, runs: 4, firstSeed: 3 };
    const outages = { runs: 2, longest: { from: 0, length: 15_500_000 }, seed: 1 };
    const attention = { refused: [], nonMembers: [], unserved, outages };
    expect(campaignAttentionLines(attention)).toEqual([]);
    expect([...unservedLines(attention), ...campaignOutageLines(attention)]).toEqual([
      '33 of 900 requests not served in 4 runs (first: seed 3)',
      'outages in 2 runs, longest 15.5 s (seed 1)',
    ]);
  });

  it('of a campaign begin with those that the most runs have', () => {
    const remarks = [1, 9].map((runs) => ({ kind: 'any', text: `remark of ${runs}`, runs }));
    const nonMembers = [{ status: 'removed' as const, nodes: 2, runs: 2, firstSeed: 1 }];
    const refused = [{ verb: 'join', code: 'FULL', times: 7, runs: 5, firstSeed: 1 }];
    expect(campaignAttentionLines({ remarks, nonMembers, refused }).join('\n')).toMatch(
      /remark of 9.*remark of 1.*FULL.*was removed/s,
    );
  });

  it('are shown in full, with reason and hint', () => {
    const hint = 'Start another node; or lower the number of nodes that each of them waits for at the start.';
    expect(findingLines([finding('c1 is alone', { reason: 'nobody was found', remedy: hint })])).toEqual([
      'c1 is alone',
      '  nobody was found',
      '  → Start another node; or lower the number of nodes that each of',
      '    them waits for at the start.',
    ]);
  });

  it('are all named before any is explained, and omitted ones are counted', () => {
    const found = (texts: string): Finding[] => [...texts].map(explained);
    expect(findingLines(found('ABCDEFG'))).toHaveLength(7);
    expect(findingLines(found('ABCDEF')).slice(0, 4)).toEqual([
      'A',
      '  found A',
      '  → Wait, then retry.',
      'B',
    ]);
    expect(findingLines(found('ABCDEFGHIJ')).slice(-2)).toEqual(['G', 'and 3 more, with --verbose']);
  });

  it('show the beginning of the first finding if all of it does not fit', () => {
    expect(findingLines([finding('long '.repeat(40))], 2)).toEqual([
      expect.stringMatching(/^long long .* …$/),
      'and more, with --verbose',
    ]);
  });
});

describe('the summary of a run that passed', () => {
  it('has at most 20 lines of 80 columns, however many findings there are', () => {
    const required = Array.from({ length: 40 }, (_, i) => `property-${i}`);
    const properties = [
      ...passedReport.result.properties,
      ...required.map(
        (id) => ({ id, kind: 'always', requirements: [], status: 'not-exercised', exercised: 0 }) as const,
      ),
    ];
    const long = 'a part of a sentence that is said of every run';
    const account = {
      summary: Array.from({ length: 10 }, (_, i) => explained(`${i}: ${long}, ${long}`)),
      sections: [],
      facts: { clients: [[long, long], [long]], servers: [[`${long} and ${long}`]] },
      documents: { findings: {}, facts: {} },
    };
    const report = {
      ...passedReport,
      account: () => account,
      files: { page: 'page.html', trace: 'trace.jsonl' },
      scenario: 'a-scenario-with-quite-a-long-name',
      seed: 4_294_967_295,
      result: { ...passedReport.result, properties },
      required,
      next: 'npm run sim -- --seeds 1..200',
    };
    const lines = runSummary(report, plainPaint);
    expect(lines).toContain(`  clients    ${long}`);
    expect(lines.length).toBeGreaterThan(12);
    expect(lines.length).toBeLessThanOrEqual(20);
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
    expect(lines.some((line) => /and \d+ more, with --verbose/.test(line))).toBe(true);
  });
});

describe('the summary of a run that tested nothing', () => {
  it('names the findings, however many lines the log of a program that never started takes', () => {
    const log = Array.from({ length: 12 }, (_, i) => `log line ${i}`);
    const lastError = { message: 'Cannot find native binding', place: null };
    const programs = [{ node: 'app', starts: 5, ends: 5, lastError, neverStarted: { log } }];
    const findings = [
      finding('no request got a response'),
      explained('app was refused an addon'),
      finding('c'),
    ];
    const lines = runSummary({ ...passedReport, account: undefined, programs, findings }, plainPaint);
    expect(lines.join('\n')).toMatch(/app was refused an addon\n.*\n.*Wait, then retry/);
  });
});
