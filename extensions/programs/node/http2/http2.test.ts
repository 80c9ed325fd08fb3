import { expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import type { RunResult, TimedFault } from '../../../../sim/index.ts';
import { program } from '../../runtime/program.ts';
import { certificateFiles as files } from '../../testing/certificates.ts';
import { runProgram } from '../../testing/run-program.ts';

async function run(faults: readonly TimedFault[] = []): Promise<{ result: RunResult; seen: unknown }> {
  const state = ({ seen }: { seen: object }): object => seen;
  const system = defineSystem({
    nodes: {
      server: program('../../testing/use-http2.ts', { files, args: ['server'] }),
      client: program('../../testing/use-http2.ts', { files, state }),
    },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  const { result, view } = await runProgram(system, 1, faults, 10 * SECOND);
  expect(result.violation).toBeNull();
  return { result, seen: view.state(1) };
}

it('negotiates the HTTP version on secure connections', async () => {
  const { result, seen } = await run();
  expect(seen).toEqual({
    newer: '2.0 h2',
    connection: ['h2', true, ['https://server'], true],
    older: '1.1 false',
    slow: 'answered',
  });
  expect((await run()).result.hash).toBe(result.hash);
});

it('notifies a client when the server crashes', async () => {
  const { seen } = await run([{ at: 3 * SECOND, fault: { kind: 'crash', node: 'server', for: SECOND } }]);
  expect(seen).toMatchObject({ session: 'ECONNRESET', slow: 'ECONNRESET' });
});
