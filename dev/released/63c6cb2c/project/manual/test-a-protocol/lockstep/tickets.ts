import { always, defineSystem } from 'lockstep';
import type { Process } from 'lockstep';

interface Types {
  State: readonly number[]; // the tickets that a node has given out, or received
  Durable: readonly number[];
  Message: 'ticket' | number;
  Request: 'ticket';
  Response: number;
  Note: never;
}

const office: Process<Types> = {
  timers: [],
  start: (_self, disk) => (disk.kind === 'durable' ? disk.durable : []), // also after a crash
  step(tickets, input, _now, out) {
    if (input.kind !== 'request') return tickets;
    const given = [...tickets, tickets.length + 1];
    out.respond(input.id, given.length);
    out.save(given);
    return given;
  },
};

const customer: Process<Types> = {
  timers: [],
  start: () => [],
  step(tickets, input, _now, out) {
    if (input.kind === 'request') out.send(0, input.body); // node 0 is the office
    return input.kind === 'receive' ? [...tickets, Number(input.message)] : tickets;
  },
};

export default defineSystem({
  nodes: { office, ann: { process: customer, group: 'client' }, bob: { process: customer, group: 'client' } },
  requests: { ann: ['ticket'], bob: ['ticket'] },
  responses: 'none', // a customer keeps its ticket, and does not respond to these
  faults: ['crash'],
  properties: [
    always<Types['State']>('no two customers have the same ticket', (world) => {
      const shared = world.state('ann')?.find((ticket) => world.state('bob')?.includes(ticket));
      return shared === undefined || { nodes: ['ann', 'bob'], seen: `both have ticket ${shared}` };
    }),
  ],
});
