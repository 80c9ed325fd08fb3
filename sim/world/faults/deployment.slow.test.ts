import { describe, expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { faultKey } from '../../faults/descriptor/fault-key.ts';
import { worldFidelity } from '../../checks/fidelity/world-fidelity.ts';
import type { DefinedSystem, SystemParts } from '../../index.ts';
import { always } from '../../checks/invariants/always.ts';
import type { TimedFault, Version } from '../../primitives/plan/fault-plan.ts';
import type { NamedProcess, ProcessTypes } from '../../primitives/process/process.ts';
import { defineSystem } from '../../system/define-system.ts';
import { run } from '../run.ts';

/** A process that appends its version to its disk at each start. Each version has different timers. */
const member = (version: Version, timers: readonly string[]): NamedProcess<ProcessTypes> => ({
  timers,
  start(_self, disk, _incarnation, _now, out) {
    const ran = [...(disk.kind === 'durable' ? (disk.durable as string[]) : []), version];
    out.save(ran);
    out.setTimer(version, SECOND, SECOND);
    return { version, ran };
  },
  step(state, input, _now, out) {
    if (input.kind !== 'timer' || input.name !== version) throw new Error(`a timer of the other version`);
    out.setTimer(version, SECOND, SECOND);
    return state;
  },
});

const node = { process: member('old', ['old']), next: member('next', ['other', 'next']) };

const inOrder = always<{ version: Version }>('c is not ahead of a and b', (world) => {
  const [a, b, c] = ['a', 'b', 'c'].map((name) => world.state(name)?.version);
  return c !== 'next' || (a !== 'old' && b !== 'old');
});

const systemWith = (parts: Partial<SystemParts> = {}): DefinedSystem =>
  defineSystem({
    nodes: { a: node, b: node, c: node },
    deployment: [['a', 'b'], 'c'],
    properties: [inOrder],
    ...parts,
  });

const change = (seconds: number, name: string, version: Version): TimedFault => ({
  at: seconds * SECOND,
  fault: { kind: 'restart', node: name, version },
});

/**
 * Returns the starts after the initial ones. `3 a next` is a start of `a` with the next version in the third
 * second.
 */
function startsWith(...faults: readonly TimedFault[]): readonly string[] {
  const system = systemWith();
  const starts: string[] = [];
  const { violation } = run({
    ...system.build({ ...system.generate(1), plan: { faults, requests: [] } }),
    trace: {
      event({ e, t, node: name, version, disk }) {
        if (e === 'start' && t > 0) starts.push([Math.floor(t / SECOND), name, version].join(' '));
        return e !== 'start' || t === 0 || disk === 'durable';
      },
    },
  });
  expect(violation).toBeNull();
  return starts;
}

const SEEDS = Array.from({ length: 100 }, (_, at) => at + 1);

const changesOf = (system: DefinedSystem, seed: number): string =>
  system
    .generate(seed)
    .plan.faults.flatMap(({ fault }) =>
      'version' in fault ? [`${faultKey(fault) === 'upgrade' ? '+' : '-'}${fault.node}`] : [],
    )
    .join('');

describe('a change of version', () => {
  it('waits for earlier steps, and in a rollback for later ones', () => {
    const up = [change(1, 'c', 'next'), change(2, 'b', 'next'), change(3, 'a', 'next')];
    const down = [change(5, 'a', 'old'), change(7, 'c', 'old')];
    expect(startsWith(...up, ...down)).toEqual(['2 b next', '3 a next', '3 c next', '7 c old', '7 a old']);
  });

  it('does not happen if its turn never comes', () => {
    expect(startsWith(change(1, 'a', 'next'), change(2, 'c', 'next'))).toEqual(['1 a next']);
  });

  it('takes effect at the next start of a node that is down, and other nodes wait for it', () => {
    const crash: TimedFault = { at: SECOND, fault: { kind: 'crash', node: 'a', for: 8 * SECOND } };
    expect(startsWith(crash, change(2, 'a', 'next'), change(3, 'b', 'next'))).toEqual([
      '9 a next',
      '9 b next',
    ]);
  });
});

describe('seeds', () => {
  it('draw complete deployments in any order, partial ones, rollbacks and retries', () => {
    const drawn = SEEDS.map((seed) => changesOf(systemWith(), seed));
    expect(drawn).toEqual(expect.arrayContaining(['+a+b+c', '+b+a+c', '+a', '+a-a']));
    expect(drawn.some((changes) => /-a.*\+a/.test(changes))).toBe(true);
  });

  it('draw no rollback if the system lists only the upgrade', () => {
    const system = systemWith({ faults: ['upgrade', 'crash'] });
    expect(SEEDS.map((seed) => changesOf(system, seed)).join('')).not.toContain('-');
  });

  it('draw any order without steps, and a system with steps enforces its order despite other faults', () => {
    const unordered = systemWith({ deployment: [] });
    const violated = (system: DefinedSystem): readonly unknown[] =>
      SEEDS.flatMap((seed) => {
        const spec = system.build(unordered.generate(seed));
        const families = [...spec.families, worldFidelity(spec.profile)];
        return run({ ...spec, families }).violation ?? [];
      });
    expect(violated(systemWith())).toEqual([]);
    expect(violated(unordered)[0]).toMatchObject({ versions: { c: 'next' } });
  });

  it('draw the same other faults as without a next version', () => {
    const plain = systemWith({ nodes: { a: node.process, b: node.process, c: node.process } });
    for (const seed of SEEDS) {
      const { faults } = systemWith().generate(seed).plan;
      expect(faults.filter(({ fault }) => !('version' in fault))).toEqual(plain.generate(seed).plan.faults);
    }
  });
});

it.each([
  [{ deployment: ['a', 'd'] }, "deployment names 'd', and there is no such node"],
  [{ deployment: ['a', ['a', 'b']] }, "deployment names 'a' twice"],
  [{ deployment: 'a' }, 'deployment must be a list of steps'],
  [{ nodes: { a: { process: node.process, next: './next.ts' } } }, "next of 'a' must be a process"],
])('rejects a system with the invalid deployment options %j', (parts, complaint) => {
  expect(() => systemWith(parts as Partial<SystemParts>)).toThrow(complaint);
});
