import { expect, it } from 'vitest';
import { always, defineSystem } from '../../../../sim/index.ts';
import type { SystemParts } from '../../../../sim/index.ts';
import { program } from '../program.ts';

/** The nodes that get a signal at one instant, for each such instant in a seed's plan. */
function restartedTogether(seed: number, faults: SystemParts['faults']): readonly string[] {
  const nodes = {
    a: program('./app.js'),
    b: program('./app.js', { args: ['b'] }),
    other: program('./other.js'),
  };
  const { plan } = defineSystem({ nodes, faults, properties: [always('it holds', () => true)] }).generate(
    seed,
  );
  const byTime = new Map<number, string[]>();
  for (const { at, fault } of plan.faults)
    if (fault.kind === 'crash' && fault.signal !== undefined)
      byTime.set(at, [...(byTime.get(at) ?? []), fault.node]);
  return [...byTime.values()].filter((names) => names.length > 1).map((names) => names.join(' '));
}

it.each<[number, SystemParts['faults'], string[]]>([
  [6, {}, ['a b']],
  [7, {}, []],
  [6, { except: ['restartAll'] }, []],
  [6, { except: ['crash'] }, []],
  [6, ['crash', 'kill'], []],
  [7, ['restartAll'], ['a b']],
])('restarts the instances of one program together in seed %i with faults: %j', (seed, faults, expected) => {
  expect(restartedTogether(seed, faults)).toEqual(expected);
});
