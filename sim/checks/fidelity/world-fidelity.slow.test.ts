import { afterEach, describe, expect, it } from 'vitest';
import { NodeClock } from '../../primitives/clock/node-clock.ts';
import { Stream } from '../../primitives/random/stream.ts';
import { chatterScript } from '../../testing/chatter-script.ts';
import { registerRun } from '../../testing/register-run.ts';
import type { RegisterTypes } from '../../testing/replicated-register.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import { specOf } from '../../testing/scripted-run.ts';
import { repair, sabotage } from '../../testing/sabotage.ts';
import { EventDispatcher } from '../../world/events/event-dispatcher.ts';
import { Link } from '../../world/state/link.ts';
import type { LinkEffect } from '../../world/state/link.ts';
import { LinkFaults } from '../../world/faults/link-faults.ts';
import type { SimulatedNode } from '../../world/state/simulated-node.ts';
import { Network } from '../../world/network/network.ts';
import { EffectExecutor } from '../../world/events/effect-executor.ts';
import { NodePower } from '../../world/nodes/node-power.ts';
import { run } from '../../world/run.ts';
import type { WorldState } from '../../world/state/world-state.ts';
import type { WorldEvent } from '../../world/state/world-event.ts';
import { WORLD_FIDELITY, worldFidelity } from './world-fidelity.ts';

type Node = SimulatedNode<RegisterTypes>;
type Event = WorldEvent<RegisterTypes>;

/** Runs seeds until the property is violated. Returns the violation, or null if there is none. */
function caught(): string | null {
  for (let seed = 0; seed < 40; seed += 1) {
    const { violation } = run({ ...registerRun(seed), properties: [WORLD_FIDELITY] });
    if (violation !== null) return violation.message;
  }
  return null;
}

/** The private members of a part of the world. */
function worldStateOf(part: object): WorldState<RegisterTypes> {
  return Reflect.get(part, 'world') as WorldState<RegisterTypes>;
}

describe('world-fidelity', () => {
  afterEach(repair);

  it('holds in the unmodified simulator, and is exercised by every delivery', () => {
    const result = run({ ...registerRun(1), properties: [WORLD_FIDELITY] });
    expect(result.violation).toBe(null);
    const fidelity = result.properties.find(({ id }) => id === WORLD_FIDELITY);
    // Deliveries of messages, of which a quarter arrive as clients' requests.
    expect(fidelity?.exercised).toBeGreaterThan(result.counts.delivered / 2);
  });

  // Each of the following tests plants a bug in the simulator itself.

  it('catches a cut link that delivers messages in flight', () => {
    sabotage(Network.prototype, 'wasCutInFlight', () => false);
    expect(caught()).toBe('A message was delivered over a cut link.');
  });

  it('catches a cut that forgets one of the two directions', () => {
    sabotage<Link<RegisterTypes>, [LinkEffect], void>(Link.prototype, 'impose', (self, impose, effect) => {
      if (self.from < self.to || !effect.cut) impose(effect);
    });
    expect(caught()).toBe('A message was delivered over a cut link.');
  });

  it('catches a fault that does not end', () => {
    sabotage(LinkFaults.prototype, 'end', () => null);
    expect(caught()).toBe('A fault lasted longer than its duration.');
  });

  it('catches a heal that heals nothing', () => {
    sabotage(LinkFaults.prototype, 'heal', () => []);
    expect(caught()).toMatch(/too late|loses none|absurd/);
  });

  it('catches a clog that holds nothing back', () => {
    sabotage<Link<RegisterTypes>, [LinkEffect], void>(Link.prototype, 'impose', (_self, impose, effect) => {
      impose({ ...effect, clogged: false });
    });
    expect(caught()).toBe('A message came through a clogged link.');
  });

  it('catches a crash that does not stop the node', () => {
    sabotage<object, [Node, string | null], void>(
      NodePower.prototype,
      'off',
      (self, _off, machine, reason) => {
        worldStateOf(self).hooks.stop(machine.index, reason);
      },
    );
    const spec = specOf({ script: chatterScript, faults: [[500_000, { kind: 'crash', node: 'a' }]] });
    const { violation } = run({ ...spec, families: [worldFidelity(spec.profile)] });
    expect(violation?.message).toBe('A node that is down took a step.');
  });

  it('catches a crashed node whose remaining effects are still performed', () => {
    // The node crashes in the middle of its effects, and the rest are still performed.
    sabotage<object, [Node, string | null], void>(
      NodePower.prototype,
      'off',
      (_self, off, machine, reason) => {
        const { run: before } = machine;
        off(machine, reason);
        machine.run = before;
      },
    );
    const spec = specOf({
      script: {
        input(input, out) {
          if (input.kind !== 'request') return;
          out.send(1, payloadOf('word', 1));
          out.send(1, payloadOf('word', 2));
        },
      },
      faults: [[1, { kind: 'crash', node: 'a', when: { on: 'send', n: 1 } }]],
      requests: [{ at: 2, node: 'a', body: payloadOf('go') }],
    });
    const { violation } = run({ ...spec, families: [worldFidelity(spec.profile)] });
    expect(violation?.message).toBe('Something left a node that is down: a message.');
  });

  it('catches a save that becomes durable although it was lost in a crash', () => {
    sabotage<object, [Node, string | null], void>(
      NodePower.prototype,
      'off',
      (_self, off, machine, reason) => {
        const { held, heldInput, pendingSave, saving } = machine;
        machine.held = null;
        off(machine, reason);
        Object.assign(machine, { held, heldInput, pendingSave, saving });
      },
    );
    sabotage<object, [Event], boolean>(EffectExecutor.prototype, 'saveDone', (self, saveDone, event) => {
      event.number = worldStateOf(self).machine(event.node).run;
      return saveDone(event);
    });
    const spec = specOf({
      script: { start: (self, out) => void (self === 0 ? out.save(payloadOf('image')) : undefined) },
      diskLatency: [10_000, 10_000],
      faults: [[5_000, { kind: 'crash', node: 'a' }]],
    });
    const { violation } = run({ ...spec, families: [worldFidelity(spec.profile)] });
    expect(violation).toMatchObject({
      message: 'A save became durable that should not have.',
      seen: 'the node is down',
    });
  });

  it('catches a message that does not wait for the save before it', () => {
    sabotage(EffectExecutor.prototype, 'hold', () => undefined);
    expect(caught()).toBe('A node took a step while its save was not durable.');
  });

  it.each([
    ['below', -10_000, 'A message arrived too early.'],
    ['above', 300_000, 'A message arrived too late.'],
  ])('catches message delays %s the latency range of the network profile', (_name, off, message) => {
    sabotage<object, [number, number], number>(Stream.prototype, 'int', (_self, int, min, max) => {
      const drawn = int(min, max);
      return min === 10_000 && max === 40_000 ? Math.max(0, drawn + off) : drawn;
    });
    expect(caught()).toBe(message);
  });

  it('catches saves that take longer than the profile allows', () => {
    sabotage<object, [number, number], number>(Stream.prototype, 'int', (_self, int, min, max) => {
      const drawn = int(min, max);
      return min === 0 && max === 9_000 ? drawn * 3 : drawn;
    });
    expect(caught()).toBe('A save became durable that should not have.');
  });

  it.each([
    ['three times', 3],
    ['a third of', 1 / 3],
  ])('catches a loss rate that is %s that of the profile', (_name, factor) => {
    sabotage<object, [number], boolean>(Stream.prototype, 'chance', (_self, chance, p) => chance(p * factor));
    const calm = {
      ...registerRun(1),
      plan: { faults: [], requests: [] },
      span: { chaos: 2_000_000_000, recovery: 0 },
    };
    const { violation } = run({ ...calm, properties: [WORLD_FIDELITY] });
    expect(violation?.message).toBe('The loss rate is implausible.');
  });

  it('catches a loss where there should be none', () => {
    sabotage<Link<RegisterTypes>, [], void>(Link.prototype, 'recompute', (self, recompute) => {
      recompute();
      self.loss = 0.5;
    });
    const spec = registerRun(1);
    const network = { ...spec.profile.network, loss: 0 };
    const { violation } = run({
      ...spec,
      profile: { ...spec.profile, network },
      properties: [WORLD_FIDELITY],
    });
    expect(violation?.message).toMatch(/implausible|loses none/);
  });

  it('catches a clock that drifts more than the profile allows', () => {
    sabotage<object, [number], number>(NodeClock.prototype, 'read', (_self, read, at) =>
      Math.floor(read(at) * 1.01),
    );
    expect(caught()).toBe('A clock left its bounds.');
  });

  it('catches a paused node that takes a step', () => {
    sabotage<object, [Event], boolean>(EventDispatcher.prototype, 'arrive', (self, arrive, event) => {
      const machine = worldStateOf(self).machine(event.node);
      if (machine.held === null) machine.busy = false;
      return arrive(event);
    });
    expect(caught()).toBe('A paused node took a step.');
  });

  it('catches a node that is started while it is up', () => {
    sabotage<object, [Event], boolean>(EventDispatcher.prototype, 'powerOn', (self, powerOn, event) => {
      const machine = worldStateOf(self).machine(event.node);
      if (machine.starts > 0) machine.up = false;
      event.number = machine.run;
      return powerOn(event);
    });
    expect(caught()).toBe('A node was started that was running.');
  });
});
