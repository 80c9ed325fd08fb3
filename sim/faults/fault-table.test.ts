import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../primitives/clock/micros.ts';
import { faultVariants } from '../format/faults/fault-schemas.ts';
import { groupsOf, nodeSchema } from '../format/faults/node-name-schemas.ts';
import { formatFault } from '../format/text/fault.ts';
import { YamlLocation } from '../format/yaml/yaml-location.ts';
import { readYaml } from '../format/yaml/yaml-source.ts';
import type { Fault } from '../primitives/plan/fault-plan.ts';
import { streams } from '../primitives/random/streams.ts';
import { simplerFaults } from '../debugging/shrink/simpler-fault.ts';
import { registerRun } from '../testing/register-run.ts';
import { run } from '../world/run.ts';
import { checkFault } from '../world/spec/spec-check.ts';
import { faultKey } from './descriptor/fault-key.ts';
import type { FaultKey } from './descriptor/fault-key.ts';
import { FAULTS, FAULT_KEYS, effectOf, fieldsOf } from './fault-table.ts';
import { drawFault } from './field-values.ts';
import { mapNodes, nodesOfFault } from './map-nodes.ts';

/* These tests hold for every row of the table, so a new kind of fault gets them without a change here. */

const NODES = ['primary', 'backup1', 'backup2'];
const KNOWN = { names: new Set(NODES), messageKinds: [] };

const node = nodeSchema('node', '.+', 'a node');
const VARIANTS = faultVariants({ member: node, anyNode: node, groups: groupsOf(node, ''), message: node }, [
  'any',
  'versions',
  'programs',
]);

/** Faults of a kind, with and without their optional fields. */
function samplesOf(key: FaultKey): readonly Fault[] {
  const stream = streams(1).stream(key);
  return Array.from({ length: 6 }, (_, index): Fault => {
    const [a = '', b = '', c = ''] = stream.shuffle(NODES);
    const isPlain = index % 2 === 0;
    const fault = drawFault(key, {
      node: () => a,
      link: () => ({ from: a, to: b }),
      target: () => (isPlain ? a : { from: a, to: b }),
      targetOrAll: () => (isPlain ? a : { from: a, to: b }),
      groups: () => [[a], [b, c]],
      duration: () => stream.int(300, 900) * MILLISECOND,
      period: () => stream.int(20, 90) * MILLISECOND,
      latency: () => [0, stream.int(50, 200) * MILLISECOND],
      share: () => stream.pick([0.25, 0.5]),
      ppm: () => stream.int(-500, 500),
      flag: () => (isPlain ? undefined : true),
      trigger: () => (isPlain ? undefined : { on: stream.pick(['save', 'saved', 'send'] as const), n: 2 }),
    });
    if (fault === null) throw new Error(`no ${key} was drawn`);
    if (key === 'pause' && !isPlain) return Object.assign(fault, { when: { on: 'clock', n: 2 } });
    // A kill differs from a crash only by its phase.
    const hasPhase = FAULTS[key].fields['when']?.type === 'phase' && (key === 'kill' || !isPlain);
    return hasPhase ? Object.assign(fault, { when: { on: 'send', n: 2, phase: 'commit' } }) : fault;
  });
}

describe.each(FAULT_KEYS)('the fault %s', (key) => {
  const samples = samplesOf(key);

  it('is valid and keeps its kind, and is invalid with an unknown node', () => {
    for (const fault of samples) {
      expect(faultKey(fault)).toBe(key);
      checkFault('fault', fault, KNOWN);
      const renamed = mapNodes(fault, { node: (name) => `${name}?` });
      expect(() => checkFault('fault', renamed ?? fault, KNOWN)).toThrow('there is no node');
    }
  });

  it('names its nodes in its description', () => {
    for (const fault of samples)
      for (const name of nodesOfFault(fault)) expect(formatFault(fault)).toContain(name);
  });

  it('survives a round trip through a scenario file', () => {
    const schema = VARIANTS.find((variant) => variant.key === key)?.schema;
    for (const fault of samples) {
      const text = JSON.stringify(schema?.print({ at: SECOND, fault }));
      const source = readYaml('', text, { noun: 'fault', expected: 'a fault' });
      if (!('root' in source)) throw new Error(`${text} is not YAML`);
      expect(schema?.read(source.root, new YamlLocation(source, '', [], []))).toEqual({ at: SECOND, fault });
    }
  });

  it('shrinks to valid faults in finitely many steps', () => {
    const stream = streams(1).stream('walk');
    for (const fault of samples) {
      let steps = 0;
      for (let simpler = [{ at: 0, fault }]; simpler.length > 0; steps += 1) {
        expect(steps).toBeLessThan(200);
        const next = stream.pick(simpler);
        checkFault('fault', next.fault, KNOWN);
        simpler = [...simplerFaults(next, 10 * SECOND)];
      }
    }
  });

  it('has a trigger field only if its effect can be delayed until a save or send', () => {
    const hasTrigger = fieldsOf(key).some(([, { type, on }]) => type === 'trigger' && on !== 'clock');
    for (const fault of hasTrigger ? samples : []) expect(['links', 'crash']).toContain(effectOf(fault).kind);
  });

  // The other scopes need programs or versions, and are tested with those.
  if (FAULTS[key].scope !== 'any') return;

  it("has the effect in a run that the simulator's self-check (world-fidelity) expects", () => {
    const spec = registerRun(1);
    const result = run({
      ...spec,
      plan: { faults: samples.map((fault, index) => ({ at: (index + 1) * SECOND, fault })), requests: [] },
      span: { chaos: 8 * SECOND, recovery: SECOND },
      // The register is not meant to survive every kind of fault.
      families: spec.families.slice(1),
    });
    expect(result.violation).toBeNull();
    if (FAULTS[key].isRepair !== true) expect(result.counts.faults[key]).toBeGreaterThan(0);
  });
});

it.each([
  [{ kind: 'pause', for: 1, when: { on: 'save', n: 1 } }, "when.on: must be 'clock'"],
  [{ kind: 'crash', when: { on: 'clock', n: 1 } }, 'only for a pause'],
  [{ kind: 'pause', for: 1, when: { on: 'clock', n: 0 } }, 'when.n: must be a whole number'],
  [{ kind: 'pause', for: 1, clock: 'stopped', when: { on: 'clock', n: 1 } }, 'a stopped clock'],
])('refuses the trigger of %j', (fault, message) => {
  expect(() => checkFault('fault', { ...fault, node: NODES[0] } as Fault, KNOWN)).toThrow(message);
});
