import { defineSystem, httpClient, program } from 'lockstep';

const buy = [{ url: 'http://shop:8080/', method: 'POST' }];

export default defineSystem({
  nodes: { shop: program('./lamps.ts'), ann: httpClient(), bob: httpClient() },
  requests: { ann: buy, bob: buy },
  objectives: { served: '90 %', p99: '6s' },
});
