import { expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import { program } from '../../runtime/program.ts';
import { runProgram } from '../../testing/run-program.ts';

/** Returns the events that a server sees from a client that is killed while the server is unreachable. */
async function serverEvents(restart: '500ms' | false): Promise<unknown> {
  const system = defineSystem({
    nodes: {
      server: program('../../testing/recording-server.ts', { state: ({ seen }: { seen: string[] }) => seen }),
      client: program('../../testing/silent-client.ts', { restart }),
    },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  const cut = { kind: 'cut', link: { from: 'client', to: 'server' }, for: 3 * SECOND } as const;
  const faults = [
    { at: SECOND, fault: cut },
    { at: 2 * SECOND, fault: { kind: 'crash', node: 'client', signal: 'SIGKILL' } as const },
  ];
  const { view } = await runProgram(system, 1, faults, 20 * SECOND);
  return view.state(0);
}

it('tells a server that its client was killed once the network recovers, even if the client has restarted by then', async () => {
  expect(await serverEvents(false)).toEqual(['hello', 'end']);
  expect(await serverEvents('500ms')).toEqual(['hello', 'hello', 'end']);
});
