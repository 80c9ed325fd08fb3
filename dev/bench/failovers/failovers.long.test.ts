import { expect, it } from 'vitest';
import { failoverTable } from './failover-table.ts';
import { simulatedFailovers } from './simulated-failovers.ts';
import { summaryOf } from './wait-summary.ts';

it('simulated clients are served again after each of fifty crashes, and sooner where connections are refused', () => {
  const killed = simulatedFailovers('kill', 'tcp', 1);
  const stopped = simulatedFailovers('stop', 'tcp', 1);
  expect(killed).toHaveLength(150);
  expect(stopped).toHaveLength(150);
  // A leader's failure is detected after 1 s at the earliest. HAProxy detects an unresponsive server after
  // 1.5 s.
  expect(Math.min(...killed)).toBeGreaterThan(1_000);
  expect(Math.min(...killed)).toBeLessThan(1_500);
  expect(Math.min(...stopped)).toBeGreaterThan(1_500);
  expect(summaryOf(killed).median).toBeLessThan(summaryOf(stopped).median);
});

it('the table has the median, the 90th percentile and the longest wait', () => {
  const live = summaryOf([1, 2, 3, 4, 5, 6, 7, 8, 9, 10].map((second) => second * 1000).toReversed());
  const simulated = summaryOf([1234]);
  expect(failoverTable([{ fault: 'kill', mode: 'tcp', times: 10, live, simulated }])).toMatchInlineSnapshot(`
    "Seconds without service, as clients of HAProxy see it, 10 times each
                   live                       simulated
    leader   mode    median     p90    most     median     p90    most
    killed   tcp       5.00    9.00   10.00       1.23    1.23    1.23"
  `);
});
