import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { AttemptPlan } from './dial-attempt.ts';
import { Dialer } from './dialer.ts';

const MINUTE_MS = 60_000;
const MEMBER = 'tls:member:1';

/** What happens to an attempt: its packets are lost, a paused peer's kernel accepts it, or the peer rejects it. */
let peer: 'dead' | 'paused' | 'rejects';
let dialer: Dialer;
let flowing: string[];
let started: string[];
let sockets: { open: number; most: number };

function start(address: string, plan: AttemptPlan) {
  started.push(address);
  sockets.most = Math.max(sockets.most, (sockets.open += 1));
  let isOpen = true;
  const end = () => {
    if (!isOpen) return;
    isOpen = false;
    sockets.open -= 1;
    plan.onEnd(({ dead: 'unreachable', paused: 'unanswered', rejects: 'refused' } as const)[peer]);
  };
  if (peer !== 'dead') setTimeout(() => plan.onConnect() || end(), 1);
  setTimeout(end, { dead: plan.connectMs, paused: plan.handshakeMs, rejects: 5 }[peer]);
  return { abort: end };
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
  [peer, flowing, started, sockets] = ['dead', [], [], { open: 0, most: 0 }];
  dialer = new Dialer('tls:own:1', { isFlowing: (address) => flowing.includes(address), start });
});
afterEach(() => {
  dialer.stop();
  vi.useRealTimers();
});

/** Returns the addresses of the attempts in the minute that follows some minutes. */
async function attemptsAfter(minutes: number) {
  await vi.advanceTimersByTimeAsync(minutes * MINUTE_MS);
  started = [];
  await vi.advanceTimersByTimeAsync(MINUTE_MS);
  return started;
}

it('dials a member and a listed address throughout a long partition, and gives up on another node', async () => {
  dialer.keep(() => ({ listed: ['tls:seed:1'], members: [[MEMBER]] }));
  dialer.add('tls:other:1');
  expect(new Set(await attemptsAfter(35))).toEqual(new Set([MEMBER, 'tls:seed:1']));
});

it('follows a change of the members', async () => {
  let members = [['tls:removed:1']];
  dialer.keep(() => ({ listed: [], members }));
  members = [['tls:added:1']];
  expect(new Set(await attemptsAfter(35))).toEqual(new Set(['tls:added:1']));
});

it.each([
  { peer: 'dead', attempts: [150, 150], sockets: 4 },
  { peer: 'paused', attempts: [50, 50], sockets: 4 },
  { peer: 'rejects', attempts: [7, 24], sockets: 1 },
] as const)('a member that is $peer costs a bounded number of attempts and sockets', async (expected) => {
  ({ peer } = expected);
  dialer.keep(() => ({ listed: [], members: [[MEMBER]] }));
  const { length } = await attemptsAfter(2);
  expect(length).toBeGreaterThanOrEqual(expected.attempts[0]);
  expect(length).toBeLessThanOrEqual(expected.attempts[1]);
  expect(sockets.most).toBeLessThanOrEqual(expected.sockets);
});

it('backs off from the old address of a member that is connected at another one', async () => {
  flowing = [MEMBER];
  dialer.keep(() => ({ listed: [], members: [[MEMBER, 'tls:old:1']] }));
  expect((await attemptsAfter(2)).length).toBeLessThanOrEqual(5);
});

it('dials as soon as a connection stalls, and gives its attempts up once one flows', async () => {
  flowing = [MEMBER];
  dialer.keep(() => ({ listed: [], members: [[MEMBER]] }));
  expect(await attemptsAfter(0)).toEqual([]);
  flowing = [];
  dialer.check();
  expect(sockets.open).toBe(1);
  flowing = [MEMBER];
  dialer.check();
  expect(sockets.open).toBe(0);
});
