import { expect, it } from 'vitest';
import { contextOf } from '../../../system/prepare.ts';
import { watchScenario } from '../../../testing/watch-scenario.ts';
import type { FailureCause } from './failure-causes.ts';
import { MajorityService } from './majority-service.ts';

/** Returns the most frequent cause of the failed requests, or null if none has failed. */
function causeWith(keys: string): FailureCause | 'unknown' | 'unsent' | null {
  let service: MajorityService | undefined;
  watchScenario(`${keys}\nduration: 60s\nrecovery: 30s`, 1, (generated) => [
    (view) => (service = new MajorityService(contextOf(generated), view)),
  ]);
  const causes = [...(service?.fates.values() ?? [])].flatMap((fate) =>
    fate.kind === 'failed'
      ? [fate.cause ?? 'unknown']
      : fate.kind === 'excluded' && fate.cause === 'unsent'
        ? [fate.cause]
        : [],
  );
  const times = (cause: string) => causes.filter((each) => each === cause).length;
  return causes.toSorted((a, b) => times(b) - times(a))[0] ?? null;
}

const JITTER = 'network: { latency: 50ms..200ms }';
const raft = (settings: string) => `cluster: { nodes: 3, config: { raft: { ${settings} } } }`;
const write = (at: string) => `requests: [{ at: ${at}, client: client1, put: { key: 0, value: 1 } }]`;

// Each case has a value of the named setting with which requests fail, and one with which none does.
it.each<[FailureCause | 'unsent', (value: string) => string, string, string]>([
  [
    'unsent',
    (rate) => `${raft('')}\n${JITTER}\nworkload: { clients: 1, rate: ${rate}, queue: 1000, patience: 15s }`,
    '10/s',
    '0.5/s',
  ],
  [
    'election',
    (timeout) => `${raft(`electionTimeout: ${timeout}, heartbeatTimeout: ${timeout}`)}
workload: { clients: 1, rate: 0/s, patience: 4s, attemptTimeout: 300ms }
faults: [{ at: 30s, crash: '@leader' }]\n${write('30.1s')}`,
    '6s',
    '500ms',
  ],
  [
    'search',
    (timeout) => `${raft('electionTimeout: 500ms, heartbeatTimeout: 500ms')}
workload: { clients: 1, rate: 0.5/s, patience: 5s, attemptTimeout: ${timeout} }
faults: [{ at: 30s, pause: { node: '@leader', for: 25s } }]`,
    '10s',
    '300ms',
  ],
  [
    'backPressure',
    (limit) => `${raft(`maxPending: ${limit}`)}\n${JITTER}
workload: { clients: 8, rate: 5/s, patience: 15s, queue: 1000, mix: { put: 1 } }`,
    '1',
    '64',
  ],
  [
    'sessionLimit',
    (limit) => `${raft(`maxSessions: ${limit}`)}\nworkload: { clients: 3, rate: 1/s }`,
    '1',
    '3',
  ],
  [
    'balancer',
    (timeout) => `system: controllers\n${raft('')}\n${JITTER}
balancer: { profile: standard, check: http, timeout: ${timeout} }
workload: { clients: 1, rate: 0.3/s, through: balancer, patience: 20s }`,
    '50ms',
    '2s',
  ],
  [
    'stranded',
    (closes) => `system: controllers\n${raft('')}
balancer: { profile: standard, check: http, mode: tcp, shutdownSessions: ${closes} }
workload: { clients: 1, rate: 0.5/s, through: balancer, patience: 20s }
faults: [{ at: 20s, isolate: '@leader', for: 40s }]`,
    'false',
    'true',
  ],
  [
    'degraded',
    (loss) => `${raft('')}\nworkload: { clients: 1, rate: 0.5/s, patience: 15s, attemptTimeout: 1s }
faults: [${[1, 2, 3].map((node) => `{ at: 20s, lossy: { node: ctrl${node}, loss: ${loss}, for: 35s } }`).join()}]`,
    '95%',
    '1%',
  ],
])('names the cause %s, whose setting decides whether requests fail', (cause, keys, bad, good) => {
  expect({ bad: causeWith(keys(bad)), good: causeWith(keys(good)) }).toEqual({ bad: cause, good: null });
});
