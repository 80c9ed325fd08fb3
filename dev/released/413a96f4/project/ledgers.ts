import { SECOND, defineSystem, httpClient, inTheEnd, program } from 'lockstep';
import type { HttpResponse } from 'lockstep';

export default defineSystem({
  nodes: { ledger: program('./ledger.ts'), ann: httpClient() },
  requests: { ann: [{ method: 'POST', url: 'http://ledger:8080' }] },
  faults: ['crash'],
  duration: 5 * SECOND,
  diskModel: 'posix',
  properties: [
    inTheEnd<unknown, HttpResponse<number>>('no line is lost', ({ responses }) => {
      const counts = responses.filter(({ response }) => response.status === 200).map(({ response }) => Number(response.body));
      const again = counts.find((count, at) => counts.indexOf(count) < at);
      return again === undefined || { seen: `line ${again} was written twice` };
    }),
  ],
});
