import { expect, it } from 'vitest';
import { SECOND, defineSystem } from '../../../sim/index.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';

it('a program in the group client reaches a member over TCP', async () => {
  const server = programWith(
    "(await import('node:http')).createServer((_, out) => out.end('hello')).listen(80);",
  );
  const process = programWith("export const ask = async () => (await fetch('http://server/')).text();");
  const system = defineSystem({
    nodes: { server, ann: { process, group: 'client' } },
    faults: [],
    duration: 2 * SECOND,
  });
  const { violation, responses } = await observedRun(system, {
    requests: [{ at: SECOND, node: 'ann', body: { call: 'ask' } }],
  });

  expect({ violation, responses }).toEqual({ violation: null, responses: [{ result: 'hello' }] });
});
