import { expect, it } from 'vitest';
import { MILLISECOND } from '../../../sim/index.ts';
import type { Input } from '../../../sim/index.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import type { BalancerState } from './balancer-state.ts';
import { balancerProcess } from './balancer.ts';
import { BALANCER_PROFILES } from './balancer-settings.ts';
import { REFUSAL_CASES } from './testing/refusal-cases.ts';
import type { RefusalCase } from './testing/refusal-cases.ts';

const NAMES = ['ctrl1', 'ctrl2', 'ctrl3'];
const CLIENT = 7;

/** Lets a client send a request, on a network without latency. After the first attempt, only `successor` is up, if it is given. */
function outcomeOf(
  { settings: more, up, killed }: Omit<RefusalCase, 'lines' | 'outcome'>,
  successor?: number,
) {
  const settings = { ...BALANCER_PROFILES.standard, mode: 'tcp', balance: 'first', ...more };
  const process = balancerProcess({ servers: [0, 1, 2], settings }, NAMES);
  const sent: { to: number; message: { tag: number } }[] = [];
  let [now, due] = [0, 0];
  const out = {
    send: (to: number, message: { tag: number }) => sent.push({ to, message }),
    setTimer(timer: number, delay: number) {
      if (process.timers[timer] === 'retry') due = now + delay;
    },
  };
  let state = process.start(9, { kind: 'blank' }, 1, now, out) as BalancerState;
  const step = (input: Input<ClusterTypes>, isUp: (server: number) => boolean): void => {
    const backends = state.backends.map((each, server) => ({ ...each, health: isUp(server) ? 4 : 0 }));
    state = process.step({ ...state, backends }, input, now, out) as BalancerState;
  };
  const isUpLater = (server: number) => (successor === undefined ? server < up : server === successor);
  step(
    { kind: 'receive', from: CLIENT, message: { kind: 'open-session', tag: 1, client: 1 } },
    (at) => at < up,
  );
  while (sent[0].to < killed) {
    const { to = 0, message = { tag: 0 } } = sent.shift() ?? {};
    step({ kind: 'receive', from: to, message: { kind: 'connection-refused', tag: message.tag } }, isUpLater);
    if (sent.length > 0) break;
    now = due;
    step({ kind: 'timer', timer: process.timers.indexOf('retry') }, isUpLater);
  }
  return { server: NAMES[sent[0].to] ?? null, afterMs: now / MILLISECOND };
}

it.each(REFUSAL_CASES)(
  'the balancer retries a refused connection: $lines, $up up, $killed killed',
  (each) => {
    expect(outcomeOf(each)).toEqual(each.outcome);
  },
);

it('only a redispatched retry leaves a server that has been marked down for the new leader', () => {
  const afterFailover = (settings: RefusalCase['settings']) => outcomeOf({ settings, up: 1, killed: 1 }, 2);
  expect(afterFailover({})).toEqual({ server: null, afterMs: 3000 });
  expect(afterFailover({ redispatch: -1 })).toEqual({ server: 'ctrl3', afterMs: 1000 });
});
