import type { Micros } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { Link } from '../state/link.ts';
import { OUTDATED } from '../state/world-event.ts';
import type { WorldEvent } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';

/**
 * Speeds up the messages in flight on a FIFO link whose latency may have dropped, so that none takes longer
 * than a new one. The link models a connection that retransmits. Otherwise one slow message would delay all
 * later ones.
 */
export function expediteMessages<T extends ProcessTypes>(world: WorldState<T>, link: Link<T>): void {
  const { now } = world;
  const longest = Math.max(link.latencyMax, link.usualLatencyMax);
  const latest = (event: WorldEvent<T>): Micros =>
    Math.min(event.time, Math.max(now, event.leftAt) + longest);
  const slowed = link.slowed
    .filter(({ arrival }) => arrival > now)
    .map((message) => {
      const arrival = latest(message.event);
      return arrival === message.arrival
        ? message
        : { event: reschedule(world, message.event, arrival), arrival };
    });
  for (let event = link.heldHead; event !== null; event = event.next) event.time = latest(event);
  const last = link.heldTail?.time ?? slowed.at(-1)?.arrival;
  if (last !== undefined) link.lastArrival = last;
  link.slowed = link.latencyMax > link.usualLatencyMax ? slowed : [];
}

/** Reschedules a message's arrival. The old event stays in the queue, marked as outdated. */
function reschedule<T extends ProcessTypes>(
  { pool, queue }: WorldState<T>,
  event: WorldEvent<T>,
  arrival: Micros,
): WorldEvent<T> {
  const { kind, node, from, number, stamp, sentAt, cause, leftAt, payload } = event;
  const fresh = Object.assign(pool.take(arrival, kind, node), {
    from,
    number,
    stamp,
    sentAt,
    cause,
    leftAt,
    payload,
  });
  event.kind = OUTDATED;
  event.payload = undefined;
  queue.push(fresh);
  return fresh;
}
