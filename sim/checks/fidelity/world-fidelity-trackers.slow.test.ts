import { afterEach, describe, expect, it } from 'vitest';
import { NodeClock } from '../../primitives/clock/node-clock.ts';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { RegisterTypes } from '../../testing/replicated-register.ts';
import { repair, sabotage } from '../../testing/sabotage.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { Script } from '../../testing/scripted-process.ts';
import { specOf } from '../../testing/scripted-run.ts';
import type { ScriptedRun } from '../../testing/scripted-run.ts';
import { DiskFaults } from '../../world/faults/disk-faults.ts';
import { FaultInjector } from '../../world/faults/fault-injector.ts';
import { EventDispatcher } from '../../world/events/event-dispatcher.ts';
import { Link } from '../../world/state/link.ts';
import type { SimulatedNode } from '../../world/state/simulated-node.ts';
import { EffectExecutor } from '../../world/events/effect-executor.ts';
import { NodePower } from '../../world/nodes/node-power.ts';
import { run } from '../../world/run.ts';
import type { WorldState } from '../../world/state/world-state.ts';
import type { WorldEvent } from '../../world/state/world-event.ts';
import { worldFidelity } from './world-fidelity.ts';

type Node = SimulatedNode<RegisterTypes>;
type Event = WorldEvent<RegisterTypes>;

/** The private members of a part of the world. */
function worldStateOf(part: object): WorldState<RegisterTypes> {
  return Reflect.get(part, 'world') as WorldState<RegisterTypes>;
}

/** Returns the message of the violation in a scripted run, or null if there is none. A snapshot has its evidence. */
function saidOf(setup: ScriptedRun): string | null {
  const spec = specOf({ recovery: SECOND, ...setup });
  const { violation } = run({ ...spec, families: [worldFidelity(spec.profile)] });
  if (violation === null) return null;
  expect(`expected ${violation.expected}; seen ${violation.seen}`).toMatchSnapshot();
  return violation.message;
}

/** A process that sends a message and saves every 10 ms of its local clock. */
const busy: Script = {
  timers: ['work'],
  start: (_self, out) => {
    out.setTimer(0, 10 * MILLISECOND, 10 * MILLISECOND);
  },
  input(input, out, state) {
    if (input.kind !== 'timer') return;
    out.save(payloadOf('image', state.received.length));
    out.send((state.self + 1) % 3, payloadOf('word', 1));
    out.setTimer(0, 10 * MILLISECOND, 10 * MILLISECOND);
  },
};

const once = (fault: Fault, at = 200 * MILLISECOND): NonNullable<ScriptedRun['faults']> => [[at, fault]];

describe('the trackers of world-fidelity', () => {
  afterEach(repair);

  it('accept the unmodified simulator', () => {
    for (const fault of [
      { kind: 'diskWipe', node: 'a', for: 9_000 },
      { kind: 'diskCorrupt', node: 'a', for: 9_000 },
      { kind: 'diskFull', node: 'a', for: 90_000 },
      { kind: 'pause', node: 'a', for: 90_000 },
      { kind: 'pause', node: 'a', for: 90_000, clock: 'stopped' },
      { kind: 'drift', node: 'a', ppm: 50_000 },
      { kind: 'duplicate', target: 'a', rate: 1, for: 90_000 },
      { kind: 'crash', node: 'a', when: { on: 'save', n: 3 }, for: 9_000 },
      { kind: 'crash', node: 'a', when: { on: 'saved', n: 3 }, for: 9_000 },
      { kind: 'crash', node: 'a', when: { on: 'send', n: 3 }, for: 9_000 },
    ] satisfies Fault[]) {
      for (const diskLatency of [
        [0, 0],
        [3_000, 7_000],
      ] as const) {
        expect(saidOf({ script: busy, faults: once(fault), diskLatency, driftPpm: 500 })).toBe(null);
      }
    }
  });

  describe('for disks detect', () => {
    it('a crash that keeps a save which was not durable', () => {
      sabotage<object, [Node, string | null], void>(
        NodePower.prototype,
        'off',
        (_self, off, machine, reason) => {
          const { pendingSave } = machine;
          off(machine, reason);
          if (pendingSave !== undefined) machine.disk = { kind: 'durable', durable: pendingSave };
        },
      );
      const faults = [203, 303, 403].map(
        (at) => [at * MILLISECOND, { kind: 'crash', node: 'a', for: 1 }] as const,
      );
      expect(saidOf({ script: busy, diskLatency: [9_000, 9_000], faults })).toBe(
        'A node started with a disk that is not its own.',
      );
    });

    it('a full disk that accepts saves', () => {
      sabotage<object, [number, Fault, object, Node], void>(
        DiskFaults.prototype,
        'impose',
        (_self, impose, serial, fault, effect, machine) => {
          impose(serial, fault, effect, machine);
          machine.diskFull = 0;
        },
      );
      const full = { kind: 'diskFull', node: 'a', for: 50_000 } as const;
      expect(saidOf({ script: busy, faults: once(full) })).toBe('A save started on a full disk.');
    });

    it('a disk that stays full after the fault has ended', () => {
      sabotage<object, [{ readonly fault: Fault; readonly machine: Node }], void>(
        DiskFaults.prototype,
        'lift',
        (_self, lift, lifted) => {
          lift(lifted);
          lifted.machine.diskFull += 1;
        },
      );
      const full = { kind: 'diskFull', node: 'a', for: 50_000 } as const;
      expect(saidOf({ script: busy, faults: once(full) })).toBe('A disk was full that no fault has filled.');
    });

    it('a save that outlasts the fault that slowed it', () => {
      const slow = { kind: 'diskSlow', node: 'a', latency: [400_000, 400_000], for: 50_000 } as const;
      const setup: ScriptedRun = { script: busy, faults: once(slow), diskLatency: [3_000, 7_000] };
      expect(saidOf(setup)).toBe(null);
      sabotage<object, [{ readonly machine: Node }], void>(
        DiskFaults.prototype,
        'lift',
        (_self, lift, lifted) => {
          const { saving } = lifted.machine;
          lift(lifted);
          lifted.machine.saving = saving;
        },
      );
      expect(saidOf(setup)).toBe('A save became durable that should not have.');
    });

    it.each(['diskWipe', 'diskCorrupt'] as const)('a %s fault that leaves the disk unchanged', (kind) => {
      sabotage<object, [Fault], boolean>(FaultInjector.prototype, 'apply', (self, apply, fault) => {
        const machine = worldStateOf(self).machine(0);
        const { disk } = machine;
        const acted = apply(fault);
        machine.disk = disk;
        return acted;
      });
      expect(saidOf({ script: busy, faults: once({ kind, node: 'a', for: 1_000 }) })).toBe(
        'A node started with a disk that is not its own.',
      );
    });

    it('a corrupt disk that is found blank', () => {
      sabotage<object, [Event], boolean>(EventDispatcher.prototype, 'powerOn', (self, powerOn, event) => {
        const machine = worldStateOf(self).machine(event.node);
        if (machine.disk.kind === 'corrupt') machine.disk = { kind: 'blank' };
        return powerOn(event);
      });
      const corrupt = { kind: 'diskCorrupt', node: 'a', for: 1_000 } as const;
      expect(saidOf({ script: busy, faults: once(corrupt) })).toBe(
        'A node started with a disk that is not its own.',
      );
    });

    it('a wiped disk whose node keeps running', () => {
      sabotage(NodePower.prototype, 'crash', () => undefined);
      const wipe = { kind: 'diskWipe', node: 'a', for: 1_000 } as const;
      expect(saidOf({ script: busy, faults: once(wipe) })).toBe(
        'A node keeps running although its disk was destroyed.',
      );
    });
  });

  describe('for timers detect', () => {
    const clockless = { script: busy, driftPpm: 0 };
    const shifted = (by: number): void => {
      sabotage<object, [Node, unknown, unknown], void>(
        EffectExecutor.prototype,
        'completeStep',
        (self, stepped, machine, ...rest) => {
          stepped(machine, ...rest);
          shiftTimers(machine, by, worldStateOf(self));
        },
      );
    };
    const shiftTimers = (machine: Node, by: number, world: WorldState<RegisterTypes>): void => {
      for (const slot of machine.timers) {
        if (!slot.armed || slot.queued === null) continue;
        const { queued } = slot;
        const moved = world.pool.take(Math.max(world.now, slot.deadline + by), queued.kind, machine.index);
        moved.number = queued.number;
        slot.deadline = moved.time;
        slot.queued = moved;
        world.queue.push(moved);
      }
    };

    it.each([
      ['early', -1_000, 'A timer fired too early.'],
      ['late', 1_000, 'A timer fired too late.'],
    ])('a timer that fires too %s', (_name, by, message) => {
      shifted(by);
      expect(saidOf(clockless)).toBe(message);
    });

    it('a timer that ignores the stopped clock of a suspended machine', () => {
      // The machine is suspended, but its clock keeps running.
      sabotage(NodeClock.prototype, 'stop', () => undefined);
      const faults = once({ kind: 'pause', node: 'a', for: 90_000, clock: 'stopped' });
      expect(saidOf({ ...clockless, faults })).toBe('A clock left its bounds.');
    });

    it('a timer that fires although it was cleared', () => {
      const script: Script = {
        timers: ['work', 'cleared'],
        start: (_self, out) => {
          out.setTimer(0, 1_000, 1_000);
          out.setTimer(1, 2_000, 2_000);
        },
        input(input, out) {
          if (input.kind === 'timer' && input.timer === 0) out.clearTimer(1);
        },
      };
      expect(saidOf({ script })).toBe(null);
      sabotage<object, [Event], boolean>(EventDispatcher.prototype, 'timerDue', (self, timerDue, event) => {
        const slot = worldStateOf(self).machine(event.node).timers[event.number];
        if (slot !== undefined) slot.armed = true;
        return timerDue(event);
      });
      expect(saidOf({ script })).toBe('A timer fired that was not set.');
    });

    it('a timer that survives a restart of its node', () => {
      const script: Script = {
        timers: ['work'],
        start: (_self, out, { disk }) => {
          if (disk.kind !== 'blank') return;
          out.setTimer(0, 300_000, 300_000);
          out.save(payloadOf('image'));
        },
      };
      sabotage<object, [Node, string | null], void>(
        NodePower.prototype,
        'off',
        (_self, off, machine, reason) => {
          const kept = machine.timers.map(({ queued }) => queued);
          off(machine, reason);
          machine.timers.forEach((slot, at) => {
            slot.armed = true;
            slot.queued = kept[at] ?? null;
          });
        },
      );
      const faults = once({ kind: 'crash', node: 'a', for: 1_000 });
      expect(saidOf({ script, faults })).toBe('A timer fired that was not set.');
    });

    it('a timer that never fires', () => {
      sabotage(EventDispatcher.prototype, 'timerDue', () => false);
      const script: Script = {
        timers: ['work'],
        start: (_self, out) => {
          out.setTimer(0, 1_000, 1_000);
        },
        input(_input, out) {
          out.setTimer(0, 1_000, 1_000);
        },
      };
      expect(saidOf({ script, requests: [{ at: 9_000, node: 'a', body: payloadOf('go') }] })).toBe(
        'A timer never fired.',
      );
    });
  });

  describe('for duplicates detect', () => {
    /** Makes every link duplicate messages at the wrong rate. */
    const rated = (rate: (own: number) => number): void => {
      for (const method of ['recompute', 'impose']) {
        sabotage<Link<RegisterTypes>, [], void>(Link.prototype, method, (self, original, ...args) => {
          original(...args);
          self.duplicate = rate(self.duplicate);
        });
      }
    };
    const duplicating = { kind: 'duplicate', target: 'a', rate: 0.2 } as const;
    const long: ScriptedRun = { script: busy, chaos: 100 * SECOND, faults: once(duplicating) };

    it('no mismatch if the duplication rate is correct', () => {
      expect(saidOf(long)).toBe(null);
    });

    it('a link that duplicates all messages instead of some', () => {
      rated((own) => (own > 0 ? 1 : 0));
      expect(saidOf(long)).toBe('The duplication rate is implausible.');
    });

    it('a link that duplicates no messages instead of some', () => {
      rated(() => 0);
      expect(saidOf(long)).toBe('The duplication rate is implausible.');
    });

    it('a duplicate on a link without duplication', () => {
      rated(() => 0.1);
      const faults = once({ kind: 'lossy', target: 'a', loss: 0.01 });
      expect(saidOf({ ...long, faults })).toBe('A message was delivered too often.');
    });
  });

  describe('for armed faults detect', () => {
    it.each([
      ['crash', 'save'],
      ['crash', 'saved'],
      ['crash', 'send'],
      ['isolation', 'save'],
      ['isolation', 'saved'],
      ['isolation', 'send'],
    ] as const)('a triggered %s that is injected one "%s" event too late or too early', (what, on) => {
      const kind = what === 'crash' ? what : 'isolate';
      const faults = once({ kind, node: 'a', when: { on, n: 3 }, for: 9_000 });
      const armedAt = (change: number): void => {
        sabotage<object, [Node, Fault], boolean>(
          FaultInjector.prototype,
          'arm',
          (_self, arm, machine, fault) => {
            const acted = arm(machine, fault);
            for (const armed of machine.armed) armed.left += change;
            return acted;
          },
        );
      };
      armedAt(1);
      expect(saidOf({ script: busy, faults })).toBe(`An armed ${what} was not injected.`);
      repair();
      armedAt(-1);
      expect(saidOf({ script: busy, faults })).toBe(`An armed ${what} was injected at the wrong moment.`);
    });
  });
});
