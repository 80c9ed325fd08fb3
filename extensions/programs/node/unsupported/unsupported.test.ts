import { describe, expect, it } from 'vitest';
import { faultOf } from '../../../../runner/system/repeat-later.ts';
import { stackInFiles } from '../../../../runner/host/stack-locations.ts';
import { ImpureProcessError, always, createWorld, defineSystem } from '../../../../sim/index.ts';
import { loadPrograms } from '../../runtime/load-programs.ts';
import { program } from '../../runtime/program.ts';
import { runToEnd } from '../../runtime/settle.ts';

const FILE = 'extensions/programs/testing/use-unsupported.ts';

describe('an API that is not simulated', async () => {
  const env: Record<string, string> = {};
  let names: readonly string[] = [];
  const state = (exports: { names: readonly string[] }): object => {
    names = exports.names;
    return {};
  };
  const system = defineSystem({
    nodes: { server: program('../../testing/use-unsupported.ts', { env, state }) },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  await loadPrograms(system);
  const run = async (used: string): Promise<unknown> => {
    env['USED'] = used;
    const input = system.generate(1, 1_000_000);
    try {
      await runToEnd(createWorld(system.build({ ...input, plan: { ...input.plan, faults: [] } })));
    } catch (error) {
      return error;
    }
    return null;
  };
  it('can be imported', async () => {
    expect(await run('nothing')).toBeNull();
    expect(names.length).toBeGreaterThanOrEqual(25);
  });

  it('ends the run with an error that gives its name, the call site and a hint', async () => {
    for (const name of names) {
      const error = await run(name);
      expect(error, name).toBeInstanceOf(ImpureProcessError);
      const { kind, message, position } = faultOf(error as ImpureProcessError, stackInFiles);
      expect(kind).toBe('nondeterminism');
      expect(message).toMatch(/^server uses (.*), which is not simulated\. [A-Z].*\.$/);
      expect(message).toContain(` ${name}, which`);
      expect(position, name).toMatchObject({ file: FILE, line: expect.any(Number) as number });
    }
  });
});
