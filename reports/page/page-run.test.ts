import { expect, it } from 'vitest';
import { passedReport, violatedReport } from '../testing/sample.ts';
import { pageRunOf } from './page-run.ts';
import { MAX_STEPS } from './story.ts';

it('fills the causal chain of an HTML report up to its limit, even if one event has two steps', () => {
  const last = violatedReport.result.violation?.event ?? 0;
  const events = Array.from({ length: MAX_STEPS + 5 }, (_, at) => last - at);
  const chain = events.map((n) => ({ n, at: n, node: 'a', words: 'sends a message' }));
  const lost = { n: last, at: last, node: null, words: 'the message is lost' };
  const page = pageRunOf({ ...violatedReport, rerun: null }, { chain: [...chain, lost] }, 'found');
  expect(page.chain).toEqual(events.slice(0, MAX_STEPS).reverse());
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
