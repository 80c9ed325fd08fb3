import { expect, it } from 'vitest';
import { CampaignTally } from '../../campaign/campaign-tally.ts';
import { passedResult, sampleProperties, violatedResult } from '../../testing/sample.ts';
import { sampleShrunk } from '../../testing/sample-shrunk.ts';
import { campaignPage } from './campaign-page.ts';

it('lays out the chart, the failures and the tables of a campaign', async () => {
  const headline = { title: 'matching', position: 0, kind: 'main', measure: 'failoverMs' } as const;
  const properties = sampleProperties.map((info) =>
    info.id === 'log-matching' ? { ...info, headline, bounds: { failoverMs: 3_000 } } : info,
  );
  const tally = new CampaignTally({ scenario: 'chaos', from: 5, to: 7, properties, required: [] });
  const common = {
    faults: 2,
    skipped: 0,
    files: {},
    observations: new Map([['failoverMs', [1_000, 1_000, 3_000]]]),
  };
  [passedResult, violatedResult, violatedResult].forEach((result, index) =>
    tally.add({ ...common, seed: 5 + index, result }),
  );
  const summary = tally.summary(1_000);
  const failures = summary.failures.map((failure) =>
    failure.seed === 7
      ? { ...failure, files: { page: 'run.html' }, shrunk: { ...sampleShrunk, page: 'run.html' } }
      : failure,
  );
  const page = campaignPage(
    { ...summary, failures },
    { properties, slowest: [{ seed: 6, realMs: 500, events: 9 }], rerun: [], linkTo: String },
  );
  await expect(page.split('</style>')[1]).toMatchFileSnapshot('../../golden/campaign-page.txt');
});
