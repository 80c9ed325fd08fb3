import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../sim/index.ts';
import type { Fault } from '../../../sim/index.ts';
import { program } from './program.ts';
import type { ProgramOptions } from './program-options.ts';
import { programWith } from '../testing/observed-run.ts';
import { runProgram } from '../testing/run-program.ts';

/**
 * The error of a request that was in flight when its connection closed. Whether there is such a request
 * depends on the seed.
 */
const BROKEN = ['ECONNRESET', 'UND_ERR_SOCKET'];

interface Outcome {
  readonly server: unknown;
  readonly answers: readonly string[];
  readonly violated: string | null;
}

/**
 * Runs a server that exits after half a second, by itself or through a fault, and returns what its client
 * observes.
 */
async function outcome(
  env: Record<string, string>,
  options: ProgramOptions = {},
  fault?: Fault,
): Promise<Outcome> {
  const system = defineSystem({
    nodes: {
      server: program('../testing/exiting-server.ts', {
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

describe('a program that exits', () => {
  const again = ['200', 'ECONNREFUSED', '200'];

  it('restarts after an error on a machine that kept running, so no data is lost', async () => {
    const { server, answers } = await outcome({ ENDS: '1' }, { tolerate: ['exit code 1'] });
    expect(server).toEqual(['start', 'exit 1', 'start']);
    expect(answers).toEqual(again);
  });

  it('stays down if it exits without an error, or if restarts are disabled', async () => {
    const finished = { answers: again.slice(0, 2), violated: null };
    expect(await outcome({ ENDS: '0' })).toEqual({ server: { exitCode: 0 }, ...finished });
    expect(await outcome({ ENDS: '3' }, { restart: false, tolerate: ['exit code 3'] })).toEqual({
      server: { exitCode: 3 },
      ...finished,
    });
  });

  it('violates a property with an uncaught error, unless a restart delay is configured', async () => {
    expect(await outcome({ ENDS: 'throw' })).toMatchObject({ violated: 'no-crash' });
    const expected = { server: ['start', 'exit 1', 'start'], violated: null };
    expect(await outcome({ ENDS: 'throw' }, { restart: '200ms' })).toMatchObject(expected);
  });

  it('rejects an invalid restart delay', () => {
    expect(() => program('../testing/watcher.ts', { restart: '1' })).toThrow('restart must be a duration');
  });
});

describe('a signal', () => {
  const signal = (name: 'SIGTERM' | 'SIGKILL'): Fault => ({ kind: 'crash', node: 'server', signal: name });

  it('can be handled by the program if it is SIGTERM', async () => {
    const { server } = await outcome({ HANDLES: 'yes' }, {}, signal('SIGTERM'));
    expect(server).toEqual(['start', 'SIGTERM', 'exit 0', 'start']);
  });

  it('that the program does not handle terminates its process, but not its machine', async () => {
    expect((await outcome({}, {}, signal('SIGTERM'))).server).toEqual(['start', 'start']);
    const killed = await outcome({ HANDLES: 'yes' }, {}, signal('SIGKILL'));
    expect(killed).toEqual({
      server: ['start', 'start'],
      answers: ['200', 'ECONNREFUSED', '200'],
      violated: null,
    });
  });

  it('with a when clause is sent only once that trigger occurs, like other crash faults', async () => {
    const fault: Fault = { kind: 'crash', node: 'server', signal: 'SIGKILL', when: { on: 'send', n: 3 } };
    expect((await outcome({}, {}, fault)).server).toEqual(['start', 'start']);
  });
});

describe('a program that has restarted in place', () => {
  const killed: Fault = { kind: 'crash', node: 'app', signal: 'SIGKILL' };

  it.each([
    ['exposes no state', {}],
    ['exposes an empty state', { state: () => ({}) }],
  ])('no longer shows its exit code if it %s', async (_name, options) => {
    const states: string[] = [];
    const seen = always(
      'the state is recorded',
      (world) => states.push(JSON.stringify(world.state('app'))) > 0,
    );
    const app = programWith('setInterval(() => {}, 100);', { ...options, restart: '200ms' });
    const system = defineSystem({ nodes: { app }, properties: [seen], recovery: SECOND });
    const { view } = await runProgram(system, 1, [{ at: SECOND / 2, fault: killed }], SECOND);

    expect(states).toContain('{"exitCode":137}');
    expect(JSON.stringify(view.state(0))).toBe('{}');
  });
});
