import { expect, it } from 'vitest';
import { passedReport, violatedReport } from '../testing/sample.ts';
import { pageRunOf } from './page-run.ts';

it('has every step of the causal chain, even if one event has two', () => {
  const sends = Array.from({ length: 30 }, (_, n) => ({ n, at: n, node: 'a', words: `sends ${n}` }));
  const chain = [...sends, { n: 29, at: 29, node: null, words: 'the message is lost' }];
  const { steps } = pageRunOf(violatedReport, { chain }, 'found');
  expect(steps.map(({ words }) => words)).toEqual(chain.map(({ words }) => words));
  expect(steps.filter(({ isFault }) => isFault)).toMatchObject([{ event: 29 }]);
});

it('names the headline that a violation belongs to', () => {
  const headline = { title: 'safety', position: 0, kind: 'main' } as const;
  const properties = violatedReport.properties.map((info) =>
    info.id === violatedReport.result.violation?.property ? { ...info, headline } : info,
  );
  const page = pageRunOf({ ...violatedReport, properties }, null, 'found');
  expect(page.violation?.headline).toBe('safety');
  expect(page.checklist[0]).toMatchObject({ title: 'safety', status: 'violated' });
  expect(pageRunOf(violatedReport, null, 'found').violation).not.toHaveProperty('headline');
});

it("includes the run's warnings with their hints", () => {
  const finding = {
    kind: 'slow-disk',
    subjects: ['a'],
    text: 'the disk of a is slow',
    remedy: 'Replace it.',
  };
  const { findings } = pageRunOf({ ...violatedReport, findings: [finding] }, null, 'found');
  expect(findings).toEqual([{ text: finding.text, remedy: finding.remedy }]);
});

it("lists the findings that a system's summary leaves out", () => {
  const findings = ['omitted', 'shown'].map((kind) => ({ kind, subjects: [], text: kind }));
  const account = {
    summary: findings.slice(1),
    sections: [],
    facts: {},
    documents: { findings: {}, facts: {} },
  };
  const page = pageRunOf({ ...passedReport, findings, account: () => account }, null, 'found');
  expect(page.findings?.map(({ text }) => text)).toEqual(['shown', 'omitted']);
});
