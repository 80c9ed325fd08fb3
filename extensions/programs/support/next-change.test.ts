import { expect, it } from 'vitest';
import { loadPrograms } from '../runtime/load-programs.ts';
import { program } from '../runtime/program.ts';
import { SECOND, always, defineSystem } from '../../../sim/index.ts';
import { nextChange } from '../../../runner/run/next-change.ts';

it.each([
  ['/late', [], { kind: 'empty', file: '/late' }, 3],
  ['/early', [], { kind: 'keep', file: '/early' }, 11],
  ['/early', ['/early'], undefined, undefined],
  ['/never/written', [], undefined, undefined],
])(
  'after a violation that read the file %s and changed %j, finds the write that came too late, if there is one',
  async (file, changes, did, second) => {
    const system = defineSystem({
      nodes: { app: program('../testing/late-writer.ts') },
      properties: [always('true', () => true)],
      duration: SECOND,
      recovery: 0,
    });
    await loadPrograms(system);
    const input = { ...system.generate(1), plan: { faults: [], requests: [] } };
    const violation = { property: 'true', atMicros: SECOND, node: 'app', others: [], event: 1 };
    const texts = { message: '', expected: '', seen: '' };
    const lastStep = {
      n: 1,
      t: SECOND,
      e: 'start',
      node: 'app',
      effects: [{ did: {}, reads: [file], changes }],
    };
    const run = { spec: () => system.build(input) };
    const next = await nextChange(run, { ...violation, ...texts }, lastStep, () => Promise.resolve());
    const effects = (next?.['effects'] ?? []) as readonly { readonly did?: object }[];
    expect(effects.find((effect) => 'did' in effect)?.did).toEqual(did);
    expect(next === null ? undefined : Math.floor(next.t / SECOND)).toBe(second);
  },
);
