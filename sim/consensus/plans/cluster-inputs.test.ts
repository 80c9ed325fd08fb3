import { expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { worldFidelity } from '../../checks/fidelity/world-fidelity.ts';
import type { InputParts } from '../../runs/input/input-parts.ts';
import { defineSystem } from '../../system/define-system.ts';
import { run } from '../../world/run.ts';
import { BASIC, namesOf, smallRaft } from '../testing/small-raft.ts';

/** Runs the first seed whose network loses 5 % of the messages, and returns in which phases it has lost some. */
function lossesOf(parts: object) {
  const system = defineSystem({
    nodes: Object.fromEntries(namesOf(3).map((name) => [name, smallRaft(3)])),
    consensus: BASIC,
    faults: [],
    duration: 10 * SECOND,
    ...parts,
  });
  const inputs = Array.from({ length: 20 }, (_, seed) => system.generate(seed));
  const input = inputs.find(({ profile }) => profile.network.loss >= 0.05);
  const phases = new Set<string>();
  const { violation } = run({
    ...system.build(input, true),
    families: [worldFidelity(input.profile)],
    watch: (view) => ({ onLost: () => phases.add(view.now < view.recoveryFrom ? 'faults' : 'recovery') }),
  });
  return { phases: [...phases], violation };
}

it('the loss that a seed has chosen ends with the faults', () => {
  expect(lossesOf({})).toEqual({ phases: ['faults'], violation: null });
});

it.each([
  ['an option', { network: { loss: 0.05 } }],
  [
    'a generator',
    {
      generate: (_random, { network }: InputParts) => ({
        network: { ...network, loss: network.loss > 0 ? 0.1 : 0 },
      }),
    },
  ],
])('the loss that %s has stated lasts', (_name, parts) => {
  expect(lossesOf(parts)).toEqual({ phases: ['faults', 'recovery'], violation: null });
});
