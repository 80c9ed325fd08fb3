import { setTimeout as sleep } from 'node:timers/promises';
import { hosts, pick, send } from '../api-client.ts';
import { check } from '../observations.ts';
import { write } from './ledger.ts';

/** How long the manual's HAProxy waits for a health check. */
const CHECK_TIMEOUT_MS = 500;
/** The number of consecutive writes, a second apart, that show a steady service. */
const STEADY_WRITES = 5;
/** More than a write takes on healthy machines, and less than one save of a slow leader. */
const MAX_LATENCY_MS = 600;
/** The number of consecutive health checks that show a stable leader. */
const STABLE_CHECKS = 20;
const LOAD_INTERVAL_MS = 150;

/** Returns the member to which a load balancer would route, or undefined. */
async function leaderInRotation(): Promise<string | undefined> {
  const checks = await Promise.all(
    hosts.map((host) => send(host, 'GET /health-checks/controller/raft', { timeout: CHECK_TIMEOUT_MS })),
  );
  return hosts.find((_, at) => checks[at]?.status === 200);
}

/** Writes to the leader, if a load balancer would find it. Returns whether the write was served in time. */
async function isServedThroughBalancer(): Promise<boolean> {
  const leader = await leaderInRotation();
  // Without a leader in rotation, the write stands for clients whose connections are still open.
  const response = await Promise.race([write(leader ?? pick(hosts)), sleep(MAX_LATENCY_MS, null)]);
  return leader !== undefined && response?.status === 200;
}

/** Writes every second, and checks that a steady service begins within `seconds`. */
export async function expectService(seconds: number): Promise<void> {
  const deadline = performance.now() + seconds * 1000;
  let served = 0;
  while (served < STEADY_WRITES && (served > 0 || performance.now() < deadline)) {
    const [isServed] = await Promise.all([isServedThroughBalancer(), sleep(1000)]);
    served = isServed ? served + 1 : 0;
  }
  check('majority-serves', served > 0, `clients behind a load balancer are not served for ${seconds} s`);
}

/** Keeps all members busy with writes, and checks that within `seconds`, one leader stays in rotation and serves. */
export async function expectStableLeader(seconds: number): Promise<void> {
  const deadline = performance.now() + seconds * 1000;
  let streak: { readonly leader?: string | undefined; checks: number; served: number } = {
    checks: 0,
    served: 0,
  };
  const load = setInterval(() => {
    void write(pick(hosts)).then(({ status }) => (streak.served += status === 200 ? 1 : 0));
  }, LOAD_INTERVAL_MS);
  while (streak.checks < STABLE_CHECKS && performance.now() < deadline) {
    const [leader] = await Promise.all([leaderInRotation(), sleep(CHECK_TIMEOUT_MS)]);
    if (leader !== undefined && leader === streak.leader) streak.checks += 1;
    else streak = { leader, checks: 0, served: 0 };
  }
  clearInterval(load);
  const isStable = streak.checks === STABLE_CHECKS && streak.served > 0;
  check('slow-cluster-keeps-leader', isStable, `no leader stays in rotation and serves within ${seconds} s`);
}
