import { always, defineSystem, httpClient, program } from 'lockstep';
import type { HttpResponse } from 'lockstep';

export default defineSystem({
  nodes: { server: program('./server.ts'), ann: httpClient(), bob: httpClient() },
  requests: { ann: [{ url: 'http://server:8080' }], bob: [{ url: 'http://server:8080' }] },
  faults: ['crash'],
  properties: [
    always<unknown, HttpResponse<number>>('no ticket is given twice', ({ responses }) => {
      const tickets = responses.flatMap(({ response }) => response.body ?? []);
      const again = tickets.find((ticket, at) => tickets.indexOf(ticket) < at);
      return again === undefined || { seen: `ticket ${again} was given twice` };
    }),
  ],
});
