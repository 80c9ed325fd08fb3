import type { ProcessTypes, PropertyFamily } from 'lockstep';

const ID = 'tickets-are-unique';

export const uniqueTickets: PropertyFamily<ProcessTypes> = {
  name: 'tickets',
  properties: [{ id: ID, sentence: 'No ticket is handed out twice.', requirements: [], kind: 'always' }],
  monitor: (view, report) => {
    const handedOut = new Set<unknown>();
    return {
      onRespond(node, _request, ticket) {
        report.exercise(ID);
        if (handedOut.has(ticket)) {
          const message = `${view.name(node)} hands out ticket ${String(ticket)} again`;
          report.violate(ID, { node, message, expected: 'a new ticket', seen: `ticket ${String(ticket)}` });
        }
        handedOut.add(ticket);
      },
    };
  },
};
