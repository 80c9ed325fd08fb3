import { always, defineSystem } from 'lockstep';
import type { Process } from 'lockstep';

interface Idle {
  readonly State: null;
  readonly Durable: never;
  readonly Message: never;
  readonly Request: never;
  readonly Response: never;
  readonly Note: never;
}

const idle: Process<Idle> = { timers: [], start: () => null, step: (state) => state };

/** The ids of properties follow from their sentences. */
const sentences = [
  'A node’s clock never goes back (not even by 1 µs)!',
  '42 is the answer',
  'данные не теряются',
  'an order that was confirmed is still there after any number of crashes, however long the shop was closed',
];

export default defineSystem({
  nodes: { idle },
  properties: sentences.map((sentence) => always(sentence, () => true)),
});
