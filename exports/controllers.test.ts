import { SECOND, always, run } from 'lockstep';
import type { FaultPlan } from 'lockstep';
import { controllerCluster, controllersOf } from 'lockstep/controllers';
import type { ControllerClusterOptions } from 'lockstep/controllers';
import { describe, expect, it } from 'vitest';

const allRun = always('three controllers run', (world) => {
  const names = controllersOf(world).map(({ name }) => name);
  return world.now < SECOND || names.length === 3 || { seen: names.join() };
});
const cluster = controllerCluster({ properties: [allRun] });

const specOf = (plan: Partial<FaultPlan>): ReturnType<typeof cluster.specOf> =>
  cluster.specOf({ seed: 1, nodes: 3, duration: 15 * SECOND, plan: { faults: [], requests: [], ...plan } });

describe('a run with a given plan', () => {
  it("checks the user's property beside the built-in ones, and injects no other faults", () => {
    const spec = specOf({});
    const { violation, properties } = run(spec);
    expect(violation).toBeNull();
    expect(spec.plan.faults).toEqual([]);
    const held = properties.filter(({ status }) => status === 'held').map(({ id }) => id);
    expect(held).toEqual(expect.arrayContaining(['three-controllers-run', 'one-leader-per-term']));
  });

  it('shows an invariant only the controllers that are running', () => {
    const { violation } = run(
      specOf({ faults: [{ at: 2 * SECOND, fault: { kind: 'crash', node: 'ctrl2' } }] }),
    );
    expect(violation).toMatchObject({ property: 'three-controllers-run', seen: 'ctrl1,ctrl3' });
  });

  it('has the requests of the operator', () => {
    const body = { kind: 'remove', node: 'ctrl3' };
    const { plan } = specOf({ requests: [{ at: 12 * SECOND, node: 'operator', body }] });
    expect(plan.requests).toContainEqual(expect.objectContaining({ at: 12 * SECOND, body }));
  });

  it.each<[Partial<FaultPlan>, RegExp]>([
    [
      { faults: [{ at: 0, fault: { kind: 'crash', node: 'ctrl4' } }] },
      /ctrl4.*names a node that the run does not have/,
    ],
    [{ faults: [{ at: 15 * SECOND, fault: { kind: 'crash', node: 'ctrl1' } }] }, /comes after the duration/],
    [
      { requests: [{ at: 0, node: 'operator', body: { kind: 'reboot' } }] },
      /expected kind: one of init, join/,
    ],
    [
      { requests: [{ at: 0, node: 'client1', body: { kind: 'operation', op: 'get', key: 0 } }] },
      /not an operator action/,
    ],
  ])('is rejected for the invalid plan %j', (plan, message) => {
    expect(() => specOf(plan)).toThrow(message);
  });
});

describe('controllerCluster', () => {
  it('generates the runs of the scenario that it names, always with controllers', () => {
    const other = controllerCluster({ properties: [], scenario: 'eviction' });
    expect([cluster, other].map((system) => system.generate(1))).toMatchObject([
      { scenario: 'chaos', controller: {} },
      { scenario: 'eviction', controller: {} },
    ]);
  });

  it('draws features only on request', () => {
    const featured = controllerCluster({ properties: [], features: true });
    expect(cluster.generate(1)).not.toHaveProperty('features');
    expect(featured.generate(1)).toHaveProperty('features.all', expect.arrayContaining(['eviction']));
  });

  it.each<[unknown, RegExp]>([
    [{ properties: [], features: 'yes' }, /features must be true or false/],
    [{ properties: [], features: true, scenario: 'eviction' }, /only the scenario chaos has features/],
    [undefined, /properties must be an array/],
    [{ properties: [], scenaro: 'chaos' }, /no option 'scenaro'/],
    [
      { properties: [], scenario: 'calm' },
      /'calm' is not a built-in scenario of controllers; available: .*chaos/,
    ],
    [{ properties: [() => true] }, /properties\[0\] is not a property/],
    [{ properties: [allRun, allRun] }, /already is a property 'three-controllers-run'/],
    [
      { properties: [always('one leader per term', () => true)] },
      /already is a property 'one-leader-per-term'/,
    ],
  ])('rejects invalid options with a message that names the error (case %#)', (options, message) => {
    expect(() => controllerCluster(options as ControllerClusterOptions)).toThrow(message);
  });
});
