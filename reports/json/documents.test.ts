import { describe, expect, it } from 'vitest';
import { CampaignTally } from '../campaign/campaign-tally.ts';
import {
  passedReport,
  passedResult,
  sampleProperties,
  sampleViolation,
  violatedReport,
  violatedResult,
} from '../testing/sample.ts';
import { sampleExplanation, sampleWait } from '../testing/sample-explanation.ts';
import { sampleShrunk } from '../testing/sample-shrunk.ts';
import { campaignDocument } from './campaign-document.ts';
import { explanationDocument } from './explanation-document.ts';
import { runDocument } from './run-document.ts';
import { serviceDocument } from './service-document.ts';

const outage = { from: 5_000, length: 2_000, fault: { name: 'crash', at: 4_000, outlastedBy: 500 } };
const outageInMs = { fromMs: 5, ms: 2, fault: { name: 'crash', atMs: 4, outlastedByMs: 0.5 } };
const recovery = { fault: 'crash', at: 4_000, from: 6_500, length: 500, isComplete: true };
const recoveryInMs = { fromMs: 6.5, ms: 0.5, complete: true, fault: { name: 'crash', atMs: 4 } };
const served = { asked: 9, served: 8, p50: 1_500, p99: 3_000 };
const servedInMs = { asked: 9, served: 8, p50Ms: 1.5, p99Ms: 3 };
const unserved = { asked: 2, served: 0 };
const violation = {
  property: 'one-leader-per-term',
  atMs: 83_456.789,
  node: 'ctrl3',
  message: sampleViolation.message,
};

describe('the JSON of a run', () => {
  it('has no optional field without a value', () => {
    const document = runDocument(passedReport);
    expect(Object.keys(document).join(' ')).toBe(
      'schema scenario seed verdict outcome complete virtualMs events hash nodes checklist properties measures plan files',
    );
    expect(document.virtualMs).toBe(330_000);
    expect(document.plan).toStrictEqual({ faults: 1 });
    expect(document.properties).toStrictEqual(passedResult.properties);
    expect(serviceDocument(unserved)).toStrictEqual(unserved);
  });

  it('is the same without the properties that do not apply to the run, which a replay does not know', () => {
    const headline = { title: 'other', position: 0, kind: 'main' } as const;
    const other = { id: 'other', sentence: '', requirements: [], kind: 'always', headline } as const;
    expect(runDocument({ ...passedReport, properties: [...sampleProperties, other] })).toEqual(
      runDocument(passedReport),
    );
  });

  it('has the violation, the findings and the shrunk run', () => {
    const kept = { scenario: 'kept.yaml', test: 'kept.test.ts', command: 'npm test' };
    const robustness = { runs: 9, seeds: 8, timings: 7, percent: 10 };
    const document = runDocument({
      ...violatedReport,
      kept,
      explanation: sampleExplanation,
      shrunk: { ...sampleShrunk, kept, robustness },
      findings: [{ kind: 'slow', subjects: ['ann'], text: 'ann is slow' }],
    });
    expect(document.violation).toStrictEqual(violation);
    expect(document.remarks).toStrictEqual([{ kind: 'slow', text: 'ann is slow' }]);
    expect(document).toMatchObject({
      kept,
      explanation: { runs: 40 },
      plan: { shrunkFaults: 1 },
      shrunk: { faults: 1, nodes: 3, runs: 210, violation, kept, robustness },
    });
  });

  it('states what clients observed in milliseconds', () => {
    const worst = { clients: ['a'], late: 3, lateOfOthers: 1 };
    const document = runDocument({
      ...passedReport,
      service: {
        ...served,
        reads: served,
        writes: unserved,
        outages: { times: 1, longest: outage, all: [outage] },
        recovery,
        worst: { ...worst, within: 2_000 },
        slowest: { client: 'a', from: 1_000, took: 3_000 },
        clients: [{ client: 'a', ...served }],
      },
    });
    expect(document.outage).toStrictEqual(outageInMs);
    expect(document.service).toStrictEqual({
      ...servedInMs,
      reads: servedInMs,
      writes: unserved,
      outages: { times: 1, longest: outageInMs, all: [outageInMs] },
      recovery: recoveryInMs,
      worst: { ...worst, withinMs: 2 },
      slowest: { client: 'a', fromMs: 1, ms: 3 },
      clients: [{ client: 'a', ...servedInMs }],
    });
  });

  it('states explained and open waits in milliseconds', () => {
    expect(
      explanationDocument({
        ...sampleExplanation,
        waits: [sampleWait, { ...sampleWait, since: 4_000 }],
        open: [sampleWait],
      }),
    ).toMatchObject({
      realMs: 1_500,
      usual: { startMs: 1, outageMs: 200, answerMs: 30 },
      waits: [
        { fromMs: 10_000, untilMs: 12_000, because: 'parts', parts: [{ atMs: 9_000 }], sinceMs: null },
        { sinceMs: 4 },
        { fromMs: 10_000, because: null },
      ],
    });
    expect(explanationDocument({ ...sampleExplanation, usual: null })).toHaveProperty('usual', null);
  });
});

describe('the JSON of a campaign', () => {
  function summaryOf(change: Partial<Parameters<CampaignTally['add']>[0]>) {
    const tally = new CampaignTally({
      scenario: 'chaos',
      from: 1,
      to: 1,
      properties: sampleProperties,
      required: [],
    });
    tally.add({
      seed: 1,
      result: passedResult,
      observations: new Map(),
      faults: 3,
      skipped: 0,
      files: {},
      ...change,
    });
    return tally.summary(7_000);
  }

  it('has no optional field without a value', () => {
    const document = campaignDocument(summaryOf({}));
    expect(Object.keys(document).join(' ')).toBe(
      'schema scenario seeds verdict outcome complete hash eventsPerSecond virtualPerReal checklist properties failures measures',
    );
    expect(document).toMatchObject({ eventsPerSecond: 116_049, virtualPerReal: 47.1 });
    expect(document.properties[0]).toStrictEqual({ ...passedResult.properties[0], runs: 1 });
  });

  it('has the failures and the warnings', () => {
    const summary = summaryOf({
      result: violatedResult,
      skipped: 2,
      counts: { refused: [{ verb: 'join', code: 'BUSY', times: 3 }] },
    });
    const copied = {
      end: 'interrupted',
      page: 'campaign.html',
      vacuous: ['No request was served.'],
    } as const;
    const document = campaignDocument({
      ...summary,
      ...copied,
      failed: 5,
      properties: summary.properties.slice(0, 1).map((property) => ({ ...property, undecidedRuns: 1 })),
      failures: summary.failures.flatMap((failure) => [failure, { ...failure, shrunk: sampleShrunk }]),
      attention: {
        ...summary.attention,
        outages: { runs: 1, longest: outage, seed: 1 },
        recovery: { ...recovery, seed: 1 },
      },
    });
    expect(document).toMatchObject({
      ...copied,
      moreFailures: 3,
      properties: [{ undecidedRuns: 1 }],
      failures: [{ seed: 1, violation, plan: { faults: 3, skipped: 2 } }, { shrunk: { runs: 210 } }],
      distinct: [{ property: violation.property, failures: 1, firstSeed: 1 }],
      skipped: { items: 2, runs: 1 },
      refusedRequests: [{ request: 'join', reason: 'BUSY', times: 3, runs: 1, firstSeed: 1 }],
      outages: { runs: 1, longest: { ...outageInMs, seed: 1 } },
      recovery: { ...recoveryInMs, seed: 1 },
    });
  });
});
