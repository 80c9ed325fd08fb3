import { always, defineSystem } from '../../sim/index.ts';
import type { DefinedSystem, Process, ProcessTypes } from '../../sim/index.ts';

interface Types extends ProcessTypes {
  State: number;
}

const counter: Process<Types> = { timers: [], start: () => 0, step: (count) => count + 1 };

/** A node that counts its requests. Its only property needs a request, and fails above the setting `limit`. */
export const counterSystem: DefinedSystem = defineSystem({
  settings: { limit: { kind: 'count', default: 1000, summary: 'The max count.' } },
  nodes: { counter },
  requests: { counter: ['add'] },
  responses: 'none',
  properties: ({ limit }) => [
    always<number>('within the limit', (world) => {
      const count = world.state('counter') ?? 0;
      return count === 0 ? null : count <= limit;
    }),
  ],
});
