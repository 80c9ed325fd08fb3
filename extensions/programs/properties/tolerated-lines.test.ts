import { expect, it } from 'vitest';
import { SECOND, defineSystem } from '../../../sim/index.ts';
import { httpClient } from '../runtime/program.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';

it.each([
  ['is mere noise', 'if (count === 9) process.exit(70)', '', 'A program exits with an error: exit code 70'],
  ['has begun its shutdown', '', 'server.close(); setTimeout(() => process.exit(70), 3000);', undefined],
])(
  'judges the exit of a server after a tolerated line that %s',
  async (_name, onRequest, onError, message) => {
    const app = programWith(
      `import { createServer } from 'node:http';
    let count = 0;
    const server = createServer((_, response) => { response.end(); count += 1; ${onRequest} }).listen(80);
    setTimeout(() => { console.error('metrics: ECONNREFUSED'); ${onError} }, 4500);`,
      { tolerate: ['ECONNREFUSED'] },
    );
    const requests = Array.from({ length: 9 }, (_, at) => ({
      at: (at + 1) * SECOND,
      node: 'ann',
      body: { url: 'http://app/' },
    }));
    const system = defineSystem({
      nodes: { app, ann: httpClient() },
      duration: 10 * SECOND,
    });
    const { violation, programs } = await observedRun(system, { faults: [], requests });
    expect(violation?.message).toBe(message);
    expect(programs?.[0]?.ends).toBeGreaterThan(0);
  },
);
