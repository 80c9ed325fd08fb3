import { expect, it } from 'vitest';
import { run } from '../../../../sim/index.ts';
import { parseScenario } from '../../../input/file/parse-scenario.ts';
import { generateRun } from '../../../runs/generate/generate-run.ts';
import { VOCABULARY } from '../../../system/known-properties.ts';
import { contextOf, prepare } from '../../../system/prepare.ts';
import { MajorityService } from './majority-service.ts';

/** Returns the summary of three members, to which a client writes at 25 s, 30 s and 80 s. */
function summaryWith(fault: string, patience: string) {
  const text = `name: served
summary: three writes
cluster: { nodes: 3 }
workload: { clients: 1, rate: 0/s, patience: ${patience} }
duration: 90s
recovery: 10s
faults: [{ at: 30s, ${fault}, for: 30s }]
requests: [${[25, 30, 80].map((at) => `{ at: ${at}s, client: client1, put: { key: 0, value: ${at} } }`).join()}]`;
  const parsed = parseScenario('served.yaml', text, VOCABULARY);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const generated = generateRun(parsed.scenario, 1);
  let service: MajorityService | undefined;
  run({
    ...prepare(generated),
    families: [],
    watch: [(view) => (service = new MajorityService(contextOf(generated), view))],
  });
  return service?.result();
}

// The client makes four more requests in the recovery.
it.each([
  ['isolate: ctrl1', '20s', { expected: { asked: 7, served: 7 }, inOutages: { asked: 0 } }],
  [
    'partition: [[ctrl1], [ctrl2], [ctrl3]]',
    '20s',
    { expected: { asked: 6, served: 6 }, inOutages: { asked: 1, served: 0 } },
  ],
  [
    'partition: [[client1], [ctrl1, ctrl2, ctrl3]]',
    '20s',
    { expected: { asked: 6, served: 6 }, inOutages: { asked: 1, served: 0 } },
  ],
  // The client still reaches a majority, so the partition excuses nothing.
  [
    'partition: [["@leader"], ["@follower", "@follower", client1]]',
    '1s',
    { expected: { asked: 7, served: 6 }, inOutages: { asked: 0 } },
  ],
  ['isolate: "@leader"', '1s', { expected: { asked: 7, served: 6 }, inOutages: { asked: 0 } }],
])(
  'counts the served requests, those with a majority, and the others, after %s',
  (fault, patience, counts) => {
    expect(summaryWith(fault, patience)).toMatchObject(counts);
  },
);

it.each([
  ['isolate: "@leader"', 'UNKNOWN_OUTCOME'],
  ['crash: "@leader", signal: SIGKILL', 'CONNECTION_REFUSED'],
])('names the cause of the request that has failed after %s', (fault, reason) => {
  expect(summaryWith(fault, '300ms')?.expected.failures).toEqual([{ reason, times: 1 }]);
});
