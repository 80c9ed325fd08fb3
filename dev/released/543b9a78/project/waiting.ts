import { answersInTheEnd, defineSystem, httpClient, program } from 'lockstep';

export default defineSystem({
  nodes: { server: program('./waiting-server.mjs'), ann: httpClient(), bob: httpClient() },
  requests: { ann: [{ url: 'http://server:8080/events' }], bob: [{ url: 'http://server:8080/publish' }] },
  faults: ['crash'],
  properties: [answersInTheEnd({ mayWait: ['GET http://server:8080/events'] })],
});
