import { describe, expect, it } from 'vitest';
import type { TalliedRun } from '../campaign/campaign-tally.ts';
import { CampaignTally } from '../campaign/campaign-tally.ts';
import { campaignDocument } from '../json/campaign-document.ts';
import { runDocument } from '../json/run-document.ts';
import type { Finding, FindingSection } from '../../sim/index.ts';
import { campaignDocumentSchema, runDocumentSchema } from '../testing/document-schemas.ts';
import { passedReport, sampleProperties } from '../testing/sample.ts';
import { campaignAttentionLines } from './attention-summary.ts';
import { campaignReport } from './campaign-report.ts';
import { plainPaint } from './paint.ts';
import { runReport } from './run-tables.ts';

const finding: Finding = {
  kind: 'refused',
  subjects: ['ctrl3'],
  text: 'join ctrl3 as voter: ALREADY_INITIALIZED',
  reason: 'initialised: a member of cluster 4',
  remedy: 'Remove the controller from its cluster and wipe its data directory, then retry.',
};
const counts = {
  refused: [
    { verb: 'join', code: 'ALREADY_INITIALIZED', times: 13 },
    { verb: 'join', code: 'TIMEOUT', times: 1 },
  ],
  nonMembers: [{ status: 'removed', nodes: 1 }] as const,
};

describe('the warnings of a run', () => {
  const linesOf = (fields: object): readonly string[] => {
    const lines = runReport({ ...passedReport, ...fields }, plainPaint);
    return [lines[1] ?? '', ...lines.slice(lines.indexOf('Needs attention'), -2)];
  };
  const inSections = (sections: readonly FindingSection[]): readonly string[] => {
    const documents = { findings: {}, facts: {} };
    return linesOf({ account: () => ({ summary: [], sections, facts: {}, documents }) });
  };

  it('are summarised below the verdict, and listed at the end with reasons and hints', () => {
    const lines = inSections([
      { title: 'Requests', inShort: '13 refused requests', entries: [['0:03.000000', finding]] },
      { title: 'Nodes', inShort: '1 node', entries: [['ctrl3', { text: 'is alone' }]] },
    ]);
    expect(lines.join('\n')).toBe(
      `Needs attention (see the end): 13 refused requests, 1 node
Needs attention
  Requests
  0:03.000000  join ctrl3 as voter: ALREADY_INITIALIZED
               initialised: a member of cluster 4
               → Remove the controller from its cluster and wipe its data
                 directory, then retry.
  Nodes
  ctrl3  is alone`,
    );
  });

  it('are limited in number, and fit into 80 columns', () => {
    const entries = Array.from({ length: 40 }, () => ['0:03.000000', finding] as const);
    const lines = inSections([{ title: 'Requests', inShort: '40 requests', entries }]);
    expect(lines).toContain('  and 34 more, which --json lists');
    expect(lines.length).toBeLessThan(45);
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
  });

  it('are a plain list if the system has no format of its own, and appear in the JSON output', () => {
    const report = { ...passedReport, findings: [finding] };
    expect(linesOf(report).slice(0, 3)).toEqual([
      'Needs attention (see the end): 1 remark',
      'Needs attention',
      '  Other operator-visible findings',
    ]);
    const { remarks } = runDocumentSchema.parse(runDocument(report));
    expect(remarks).toEqual([{ ...finding, subjects: undefined }]);
    expect(Object.keys(runDocument(passedReport))).not.toContain('remarks');
  });
});

describe('the warnings of a campaign', () => {
  const frame = { scenario: 'chaos', from: 1, to: 9, properties: sampleProperties, required: [] };
  const { result } = passedReport;
  const run = { result, observations: new Map<string, number[]>(), faults: 1, skipped: 0, files: {} };
  const tally = new CampaignTally(frame);
  tally.add({ ...run, seed: 1 });
  tally.add({ ...run, seed: 2, counts });
  const resumed = CampaignTally.from(frame, tally.state());
  resumed.add({ ...run, seed: 3, counts });

  it('are counted by kind, whether or not the campaign was resumed', () => {
    const document = campaignDocumentSchema.parse(campaignDocument(resumed.summary(1)));
    expect(document.refusedRequests).toEqual([
      { request: 'join', reason: 'ALREADY_INITIALIZED', times: 26, runs: 2, firstSeed: 2 },
      { request: 'join', reason: 'TIMEOUT', times: 2, runs: 2, firstSeed: 2 },
    ]);
    expect(document.nonMembers).toEqual([{ status: 'removed', nodes: 2, runs: 2, firstSeed: 2 }]);
  });

  it('are shown as a short table', () => {
    const lines = campaignReport(resumed.summary(1), [], plainPaint);
    const at = lines.findIndex((line) => line.includes('nodes outside the cluster'));
    expect(lines.slice(at + 1, at + 5)).toEqual([
      '  join: ALREADY_INITIALIZED                                26     2           2',
      '  join: TIMEOUT                                             2     2           2',
      '  removed, but still runs                                   2     2           2',
      '',
    ]);
  });

  it('include outages and unserved operations with the worst seed, also after resuming', () => {
    const outage = (seconds: number): Pick<TalliedRun, 'findings' | 'counts'> => ({
      findings: [{ kind: 'single-voter', subjects: [], text: `ctrl1 after ${seconds} s` }],
      counts: { unserved: { asked: 100, unserved: 30 }, outage: { from: 0, length: seconds * 1_000_000 } },
    });
    const before = new CampaignTally(frame);
    before.add({ ...run, seed: 1, ...outage(12) });
    before.add({ ...run, seed: 2, ...outage(90) });
    const after = CampaignTally.from(frame, before.state());
    after.add({ ...run, seed: 3, ...outage(60) });
    const summary = after.summary(1);
    const document = campaignDocumentSchema.parse(campaignDocument(summary));
    expect(document.outages).toEqual({ runs: 3, longest: { fromMs: 0, ms: 90_000, seed: 2 } });
    expect(document.unservedOperations).toEqual({ asked: 300, unserved: 90, runs: 3, firstSeed: 1 });
    expect(document.remarks).toEqual([
      { kind: 'single-voter', text: 'ctrl1 after 12 s', runs: 3, firstSeed: 1 },
    ]);
    expect(campaignAttentionLines(summary.attention)).toEqual(['ctrl1 after 12 s (3 runs, e.g. seed 1)']);
  });
});
