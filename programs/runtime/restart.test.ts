import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../sim/index.ts';
import type { Fault } from '../../sim/index.ts';
import { program } from './program.ts';
import type { ProgramOptions } from './program-options.ts';
import { runProgram } from '../testing/run-program.ts';

/** What a request says that was on its way when its connection ended: whether there is one is a matter of chance. */
const BROKEN = ['ECONNRESET', 'UND_ERR_SOCKET'];

interface Outcome {
  readonly server: unknown;
  readonly answers: readonly string[];
  readonly violated: string | null;
}

/** A server that ends after half a second, by itself or by a fault, and what its client sees of that. */
async function outcome(
  env: Record<string, string>,
  options: ProgramOptions = {},
  fault?: Fault,
): Promise<Outcome> {
  const system = defineSystem({
    nodes: {
      server: program('../testing/mortal-server.ts', {
        ...options,
        env,
        state: ({ history }: { history: string[] }) => history,
      }),
      client: program('../testing/watcher.ts', { state: ({ answers }: { answers: string[] }) => answers }),
    },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
    recovery: SECOND,
  });
  const faults = fault === undefined ? [] : [{ at: SECOND / 2, fault }];
  const { result, view } = await runProgram(system, 3, faults, 3 * SECOND);
  return {
    server: view.state(0),
    answers: (view.state(1) as string[]).filter((response) => !BROKEN.includes(response)),
    violated: result.violation?.property ?? null,
  };
}

describe('a program that ends', () => {
  const again = ['200', 'ECONNREFUSED', '200'];

  it('starts again after an error, on a machine that was running: nothing is lost', async () => {
    const { server, answers } = await outcome({ ENDS: '1' });
    expect(server).toEqual(['start', 'exit 1', 'start']);
    expect(answers).toEqual(again);
  });

  it('has finished if it exits without an error, or is not to start again', async () => {
    const finished = { answers: again.slice(0, 2), violated: null };
    expect(await outcome({ ENDS: '0' })).toEqual({ server: { exitCode: 0 }, ...finished });
    expect(await outcome({ ENDS: '3' }, { restart: false })).toEqual({
      server: { exitCode: 3 },
      ...finished,
    });
  });

  it('violates a property by an error that nothing catches, unless it is said when it starts again', async () => {
    expect(await outcome({ ENDS: 'throw' })).toMatchObject({ violated: 'no-crash' });
    const expected = { server: ['start', 'exit 1', 'start'], violated: null };
    expect(await outcome({ ENDS: 'throw' }, { restart: '200ms' })).toMatchObject(expected);
  });

  it('refuses a time that is none', () => {
    expect(() => program('../testing/watcher.ts', { restart: '0s' })).toThrow(/'0s' is not a restart delay/);
  });
});

describe('a signal', () => {
  const signal = (name: 'SIGTERM' | 'SIGKILL'): Fault => ({ kind: 'crash', node: 'server', signal: name });

  it('can be handled if it is SIGTERM', async () => {
    const { server } = await outcome({ HANDLES: 'yes' }, {}, signal('SIGTERM'));
    expect(server).toEqual(['start', 'SIGTERM', 'exit 0', 'start']);
  });

  it('ends the process otherwise, and not the machine', async () => {
    expect((await outcome({}, {}, signal('SIGTERM'))).server).toEqual(['start', 'start']);
    const killed = await outcome({ HANDLES: 'yes' }, {}, signal('SIGKILL'));
    expect(killed).toEqual({
      server: ['start', 'start'],
      answers: ['200', 'ECONNREFUSED', '200'],
      violated: null,
    });
  });

  it('waits for a moment like other crashes', async () => {
    const fault: Fault = { kind: 'crash', node: 'server', signal: 'SIGKILL', when: { on: 'send', n: 3 } };
    expect((await outcome({}, {}, fault)).server).toEqual(['start', 'start']);
  });
});
