import type { BalancerSettings } from './balancer-settings.ts';

/**
 * HAProxy's health counter of a server. Below `rise` the server is down, and from `rise` to `rise + fall - 1`
 * it is up. Each check moves it by one, but when it crosses the threshold it jumps to fully down or fully up
 * (`check_notify_success` and `_failure`).
 */
export type ServerHealth = number;

type Counts = Pick<BalancerSettings, 'fall' | 'rise'>;

/** Returns the health of a server before its first check: up, but down after one failed check. */
export function initialHealth({ rise }: Counts): ServerHealth {
  return rise;
}

/** Whether clients are sent to the server. */
export function isUp(health: ServerHealth, { rise }: Counts): boolean {
  return health >= rise;
}

/** Whether the server has full health, which means that it is up and passed its last check. */
export function isFullyUp(health: ServerHealth, { fall, rise }: Counts): boolean {
  return health === rise + fall - 1;
}

/** Returns the server's health after a check. */
export function healthAfterCheck(
  health: ServerHealth,
  passed: boolean,
  { fall, rise }: Counts,
): ServerHealth {
  const full = rise + fall - 1;
  if (passed) return health + 1 >= rise ? full : health + 1;
  return health - 1 < rise ? 0 : health - 1;
}
