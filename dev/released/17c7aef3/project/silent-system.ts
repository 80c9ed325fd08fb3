import { answersInTheEnd, defineSystem, httpClient, program } from 'lockstep';

export default defineSystem({
  nodes: { server: program('./silent.ts'), ann: httpClient() },
  requests: { ann: [{ url: 'http://server:8080' }] },
  properties: [answersInTheEnd()],
});
