import { MILLISECOND, SECOND } from 'lockstep';
import type { Crowd } from './client/strangers.ts';
import { CLIENT, PEER_PORT, WEB_PORT } from './deployment.ts';
import { FAILOVER_SECONDS, FORMED } from './plan.ts';
import type { Plan } from './plan.ts';

/** More connections than a listener holds for strangers. */
const TOO_MANY = 1_100;

/** Strangers occupy a port. The web port of a service on `lockstep/raft` is the user's own, so it is left alone. */
export function crowdedPort(plan: Plan): void {
  const { random } = plan;
  const crowd: Crowd = {
    host: plan.host(),
    port: plan.role === 'controller' && random.chance(0.75) ? WEB_PORT : PEER_PORT,
    ...random.pick([
      { behaviour: 'silent', size: TOO_MANY },
      { behaviour: 'silent', size: TOO_MANY },
      { behaviour: 'slow', size: 10 },
    ] as const),
  };
  plan.call(plan.time(FORMED, FORMED + 5 * SECOND), CLIENT, 'crowd', crowd);
}

/** Single connections are reset, or lose all further packets, as behind a firewall that has forgotten them. */
export function brokenConnections(plan: Plan): void {
  const end = FORMED + 8 * SECOND;
  for (let left = plan.random.pick([3, 12]); left > 0; left -= 1) {
    const at = plan.time(FORMED, end);
    plan.call(at - SECOND / 100, CLIENT, 'write', plan.host());
    const node = plan.host();
    plan.inject(
      at,
      plan.random.chance(0.5) ? { kind: 'blackhole', node } : { kind: 'isolate', node, only: 'connection' },
    );
  }
  plan.expectService(end, FAILOVER_SECONDS);
}

/** A controller takes backups while its leader's messages reach it late. */
export function lateMessages(plan: Plan): void {
  const [leader = '', follower = ''] = plan.random.shuffle(plan.hosts);
  const at = FORMED + 3 * SECOND;
  const latency = [300 * MILLISECOND, 400 * MILLISECOND] as const;
  plan.call(FORMED, CLIENT, 'transferTo', leader);
  plan.inject(at, { kind: 'slow', target: { from: leader, to: follower }, latency, for: plan.end - at });
  for (let left = 5; left > 0; left -= 1)
    plan.call(plan.time(at, at + 15 * SECOND), CLIENT, 'writeAndBackUp', leader, follower);
}
