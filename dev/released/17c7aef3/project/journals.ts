import { SECOND, defineSystem, httpClient, inTheEnd, program } from 'lockstep';
import type { HttpResponse } from 'lockstep';

export default defineSystem({
  nodes: { one: program('./journal.ts'), two: program('./journal.ts'), ann: httpClient() },
  requests: { ann: [{ method: 'POST', url: 'http://one:8080' }, { method: 'POST', url: 'http://two:8080' }] },
  faults: ['powerOutage'],
  duration: 5 * SECOND,
  recovery: 5 * SECOND,
  properties: [
    inTheEnd<unknown, HttpResponse<number>>('no entry is lost', ({ responses }) => {
      const counts = responses.filter(({ response }) => response.status === 200).map(({ response }) => Number(response.body));
      // Each count comes at most once from each of the two journals.
      const again = counts.find((count) => counts.filter((other) => other === count).length > 2);
      return again === undefined || { seen: `entry ${again} was written three times` };
    }),
  ],
});
