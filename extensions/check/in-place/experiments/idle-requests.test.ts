import { expect, it } from 'vitest';
import { delay, inVirtualTime, timed } from '../testing/virtual-time.ts';
import { isMakingProgress, waitUnlessIdle } from './idle-requests.ts';

/** Three requests, of which the last two are observed. They have their responses, and nothing is in progress. */
function scene() {
  const began = performance.now();
  const idle = () => ({
    status: 200 as number | null,
    pending: undefined as unknown,
    isHeld: false,
    movedAt: 0,
  });
  const [other, actor, second] = [idle(), idle(), idle()];
  const queries: { requests: number[]; withinMs: number }[] = [];
  const workspace = {
    get now() {
      return Math.round(performance.now() - began) * 1000;
    },
    logins: 0,
    movedAt: 0,
    actors: new Map([other, actor, second].map((each, at) => [at + 1, each])),
    traffic: { hasTransaction: () => false },
    async waitUntil(isMet: () => boolean, timeout: number) {
      for (const end = this.now + timeout; !isMet() && this.now < end;) await delay(1);
    },
  };
  const service = {
    hasEnded: false,
    call: () => true,
    answer: () => true,
    isIdle(query: (typeof queries)[number]) {
      queries.push(query);
      return this.answer();
    },
  };
  const limits = { stall: 3000, grace: 5000, isObservable: () => true, isMet: () => false };
  return { workspace, service, actor, actors: [actor, second], queries, ...limits };
}

type Change = (parts: ReturnType<typeof scene>) => unknown;

it.each<[string, number, boolean, Change]>([
  ['nothing is in progress', 0, true, () => undefined],
  ['the condition is met', 0, false, (s) => (s.isMet = () => true)],
  ['the condition is met during the query', 0, false, (s) => (s.isMet = () => s.queries.length > 0)],
  ['work cannot be observed', 10, false, (s) => (s.isObservable = () => false)],
  ['a login is in progress', 15, false, (s) => (s.workspace.logins = 1)],
  ['a login begins during the query', 15, false, (s) => (s.service.answer = () => ++s.workspace.logins > 0)],
  ['a request is held', 15, false, (s) => (s.actor.isHeld = true)],
  ['a call is pending', 15, false, (s) => (s.actor.pending = {})],
  [
    'a transaction is open for 2 ms',
    2,
    true,
    (s) => (s.workspace.traffic.hasTransaction = () => s.workspace.now < 2000),
  ],
  [
    'a request without a response stalls',
    6,
    true,
    (s) => Object.assign(s.actor, { status: null, movedAt: 2000 }),
  ],
  [
    'a request without a response is held',
    10,
    false,
    (s) => Object.assign(s.actor, { status: null, isHeld: true }),
  ],
])(
  'waits, if %s, for %i ms (idle: %s)',
  inVirtualTime(async (_, ms, isIdle, change) => {
    const parts = scene();
    change(parts);
    expect(await timed(waitUnlessIdle(parts, parts.isMet, 10_000))).toEqual([ms, isIdle]);
  }),
);

it.each<[string, number[], number[], Change]>([
  ['at doubling intervals while it is busy', [2, 3], [6, 5, 3, 0], (s) => (s.service.answer = () => false)],
  [
    'again if data have moved meanwhile',
    [2, 3],
    [6, 6],
    (s) => (s.service.answer = () => (s.workspace.movedAt = 1) > 0),
  ],
  ['about all requests while a response is missing', [1, 2, 3], [2], (s) => (s.actor.status = null)],
])(
  'queries the agent %s',
  inVirtualTime(async (_, requests, times, change) => {
    const parts = scene();
    change(parts);
    await waitUnlessIdle(parts, parts.isMet, 6000);
    expect(parts.queries).toEqual(times.map((withinMs) => ({ requests, since: 1, withinMs })));
  }),
);

it.each<[string, Change]>([
  ['has not reached the application', (s) => (s.service.call = () => false)],
  ['has work that is due', (s) => (s.service.answer = () => false)],
  ['may be logging in', (s) => (s.workspace.logins = 1)],
  ['is held', (s) => (s.actor.isHeld = true)],
  ['moves during the query', (s) => (s.service.answer = () => ++s.actor.movedAt > 0)],
])('sees progress in a request that %s, unless it is unknown or its service has ended', async (_, change) => {
  const parts = scene();
  expect(await isMakingProgress(parts, parts.actor, 7000)).toBe(false);
  expect(parts.queries).toEqual([{ requests: [2], since: 1, withinMs: 7 }]);
  change(parts);
  expect(await isMakingProgress(parts, parts.actor, 0)).toBe(true);
  expect(await isMakingProgress(parts, { ...parts.actor }, 0)).toBe(false);
  parts.service.hasEnded = true;
  expect(await isMakingProgress(parts, parts.actor, 0)).toBe(false);
});
