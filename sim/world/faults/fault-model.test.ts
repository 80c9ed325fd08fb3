import { expect, it } from 'vitest';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import { outlineOf, runHosts } from '../../testing/host-run.ts';
import type { FaultModel } from '../spec/fault-limits.ts';

const crash = (node: string) => ({ kind: 'crash', node }) as const;
const wipe = (node: string) => ({ kind: 'diskWipe', node, for: 50 }) as const;
const when = { on: 'save', n: 1 } as const;
const isRecovering = () => true;

// The members a and b share a machine, x and y are clients, and s is a service.
it.each<[FaultModel, Fault, Fault, boolean]>([
  [{ down: 1 }, crash('s'), crash('c'), true],
  [{ down: 1 }, crash('s'), crash('a'), false],
  [{ down: 1 }, crash('c'), crash('d'), false],
  [{ down: 1 }, crash('c'), crash('s'), true],
  [{ down: 1 }, crash('c'), crash('y'), true],
  [{ down: 1 }, { ...crash('c'), when }, crash('d'), false],
  [{ down: 1 }, { kind: 'isolate', node: 'c', when }, crash('d'), true],
  [{ down: 1 }, { kind: 'diskFull', node: 'c' }, crash('d'), false],
  [{ clientsDown: 1 }, crash('x'), crash('y'), false],
  [{ clientsDown: 1, isRecovering }, crash('s'), crash('y'), true],
  [{ down: 3, isRecovering }, crash('s'), crash('c'), false],
  [{ crashes: 1 }, crash('c'), crash('d'), false],
  [{ crashes: 1 }, { ...crash('c'), when }, crash('d'), false],
  [{ crashes: 1 }, crash('c'), wipe('d'), true],
  [{ lostDisks: 1 }, wipe('c'), wipe('d'), false],
  [{ lostDisks: 1 }, wipe('c'), crash('d'), true],
])('with the limits %j, decides whether %j can be followed by %j', (faultModel, first, second, isAllowed) => {
  const run = runHosts({
    members: ['a', 'b', 'c', 'd', 'y', 'spare'],
    off: ['spare'],
    clients: ['x'],
    services: ['s'],
    programs: { a: { machine: 'm' }, b: { machine: 'm' }, y: { isClient: true } },
    system: { faultModel },
    faults: [
      [10, first],
      [20, second],
    ],
  });
  expect(outlineOf(run).match(/\d+ fault model/g)).toEqual(isAllowed ? null : ['20 fault model']);
});

it('counts a restarted node as recovering until its first save is durable', () => {
  const run = runHosts({
    programs: {},
    diskLatency: [15, 15],
    script: { start: (_self, out) => out.save({ word: '', n: 0 }) },
    system: { faultModel: { down: 1, isRecovering: () => false } },
    faults: [
      [10, { ...crash('a'), for: 1 }],
      [20, crash('b')],
      [30, crash('b')],
    ],
  });
  expect(outlineOf(run)).toBe('10 a down, 11 a start, 20 fault model, 30 b down, 100 b start');
});
