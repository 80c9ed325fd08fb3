import type { ControllerMessage } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';

/**
 * Returns the message without any echoed timestamps from before this process started. `startedAt` and `now`
 * are readings of the local clock.
 *
 * Heartbeats echo local timestamps, from which the controller computes the age of a liveness proof and the
 * network delay. The wall clock may have jumped between two starts, and a measured delay of years would keep
 * a dead peer online.
 */
export function withCurrentEchoes(
  message: ControllerMessage,
  startedAt: Micros,
  now: Micros,
): ControllerMessage {
  if (message.kind !== 'heartbeat') return message;
  const isCurrent = (reading: Micros): boolean => startedAt <= reading && reading <= now;
  if (!isCurrent(message.latest)) return { ...message, echo: -1, latest: -1, held: -1 };
  // `echo` is the highest timestamp that the peer has seen, so it stays that of an earlier start if the clock
  // was set back.
  return isCurrent(message.echo) ? message : { ...message, echo: message.latest };
}
