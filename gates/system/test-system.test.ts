import { expect, it } from 'vitest';
import { always, defineSystem } from '../../sim/index.ts';
import type { Process, ProcessTypes } from '../../sim/index.ts';
import { resultOf } from './test-system.ts';

it('each run of a gate refuses a change of a saved value, and names its file', async () => {
  const a: Process<ProcessTypes> = {
    timers: [],
    start(_self, _disk, _incarnation, _now, out) {
      const log = [1];
      out.save(log);
      log.push(2);
      return log;
    },
    step: (state) => state,
  };
  const system = defineSystem({ nodes: { a }, faults: [], properties: [always('all is well', () => true)] });
  await expect(resultOf(system, system.generate(1)).then(({ hash }) => hash)).rejects.toMatchObject({
    message: expect.stringContaining('a changes a value in place when it starts') as unknown,
    position: { file: 'gates/system/test-system.test.ts' },
  });
});
