import { expect, it } from 'vitest';
import { testExcuse } from '../../../../sim/testing/test-excuse.ts';
import { NO_MAJORITY, PENDING_AT_END } from '../../../../sim/checks/service/request-excuses.ts';
import { contextOf } from '../../../system/prepare.ts';
import { watchScenario } from '../../../testing/watch-scenario.ts';
import { MajorityService } from './majority-service.ts';

/** The balancer keeps sending requests to ctrl1, which has lost the other two. */
const STRANDED = '{ at: 1s, partition: [[ctrl1], [ctrl2, ctrl3]], for: 24s }';

function serviceWith(faults: readonly string[], writes: readonly string[]) {
  const keys = `system: controllers
cluster: { nodes: 3 }
balancer: { profile: standard, check: tcp, mode: http, balance: first }
workload: { clients: 1, rate: 0/s, through: balancer, patience: 3s, attemptTimeout: 1s, queue: 1 }
duration: 40s
recovery: 0s
faults: [${faults.join()}]
requests: [${writes.map((at) => `{ at: ${at}, client: client1, put: { key: 0, value: 1 } }`).join()}]`;
  let service: MajorityService | undefined;
  watchScenario(keys, 1, (generated) => [
    (view) => (service = new MajorityService(contextOf(generated), view)),
  ]);
  return service?.result() ?? expect.unreachable();
}

function outcomeOf({ expected: { excluded, failures }, inOutages }: ReturnType<typeof serviceWith>) {
  const causes = [
    ...(inOutages.served < inOutages.asked ? [NO_MAJORITY.cause] : []),
    ...(excluded?.pending === undefined ? [] : [PENDING_AT_END.cause]),
  ];
  return { causes, violation: failures?.[0]?.reason ?? null };
}

const runs = (faults: readonly string[], write: string) => ({
  alone: () => outcomeOf(serviceWith(faults, [write])),
  withBug: () => outcomeOf(serviceWith([STRANDED, ...faults], ['18s', write])),
});

testExcuse(NO_MAJORITY, runs(['{ at: 30s, partition: [[ctrl1], [ctrl2], [ctrl3]], for: 9s }'], '31s'));
testExcuse(PENDING_AT_END, runs([], '39.9999s'));

it('a write that is refused behind the balancer fails, and the one that finds the queue full is never sent', () => {
  const { expected } = serviceWith([STRANDED], ['18s', '19s']);
  expect(expected).toMatchObject({
    asked: 2,
    served: 0,
    failures: [{ reason: 'NOT_LEADER', times: 1 }],
    excluded: { unsent: 1 },
  });
});
