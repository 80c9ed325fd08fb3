import type { ControllerMessage } from '../../core/controller/index.ts';
import type { Micros } from '../../sim/index.ts';

/**
 * A message without the readings of the own clock that an earlier start has sent. Heartbeats echo them, and the controller
 * takes the difference to its clock as the age of a proof and as the delay of the network. The time of day may have jumped
 * between two starts, and a delay of years would keep a dead peer online.
 *
 * `startedAt` and `now` are of the own clock.
 */
export function withCurrentEchoes(
  message: ControllerMessage,
  startedAt: Micros,
  now: Micros,
): ControllerMessage {
  if (message.kind !== 'heartbeat') return message;
  const isCurrent = (reading: Micros): boolean => startedAt <= reading && reading <= now;
  if (!isCurrent(message.latest)) return { ...message, echo: -1, latest: -1, held: -1 };
  // `echo` is the highest reading that the peer has seen, so it stays that of an earlier start if the clock has gone back.
  return isCurrent(message.echo) ? message : { ...message, echo: message.latest };
}
