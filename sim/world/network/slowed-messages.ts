import type { Micros } from '../../clock/micros.ts';
import type { ProcessTypes } from '../../process/process.ts';
import type { Link } from '../state/link.ts';
import { OUTDATED } from '../state/world-event.ts';
import type { WorldEvent } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';

/**
 * A link that keeps order may be faster again: what is under way takes no longer than what is sent now. The link stands
 * for a connection, which sends again what got stuck; otherwise one slow message would hold up all later ones as long.
 */
export function hastenMessages<T extends ProcessTypes>(world: WorldState<T>, link: Link<T>): void {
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
        : { event: rescheduled(world, message.event, arrival), arrival };
    });
  for (let event = link.heldHead; event !== null; event = event.next) event.time = latest(event);
  const last = link.heldTail?.time ?? slowed.at(-1)?.arrival;
  if (last !== undefined) link.lastArrival = last;
  link.slowed = link.latencyMax > link.usualLatencyMax ? slowed : [];
}

/** Has a message arrive at another time. The event that it had stays in the queue, and means nothing. */
function rescheduled<T extends ProcessTypes>(
  { pool, queue }: WorldState<T>,
  event: WorldEvent<T>,
  arrival: Micros,
): WorldEvent<T> {
  const { kind, node, from, number, stamp, sentAt, leftAt, payload } = event;
  const fresh = Object.assign(pool.take(arrival, kind, node), {
    from,
    number,
    stamp,
    sentAt,
    leftAt,
    payload,
  });
  event.kind = OUTDATED;
  event.payload = undefined;
  queue.push(fresh);
  return fresh;
}
