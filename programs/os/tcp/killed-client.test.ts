import { expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../sim/index.ts';
import { program } from '../../runtime/program.ts';
import { runProgram } from '../../testing/run-program.ts';

/** What a server hears of a client that is killed while nothing reaches the server. */
async function heard(restart: '500ms' | false): Promise<unknown> {
  const system = defineSystem({
    nodes: {
      server: program('../../testing/patient-server.ts', { state: ({ seen }: { seen: string[] }) => seen }),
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

it('a server learns that its client was killed once the network lets it, also if the client starts again before', async () => {
  expect(await heard(false)).toEqual(['hello', 'end']);
  expect(await heard('500ms')).toEqual(['hello', 'end', 'hello']);
});
