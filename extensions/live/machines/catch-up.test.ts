import { expect, it, onTestFinished, vi } from 'vitest';
import { CatchUp } from './catch-up.ts';

/** A follower whose every fetch fails. `attempts` has the term of each, and the pause that it has asked for. */
function failingFollower() {
  const port = { raft: () => ({ durable: { removed: false, incarnation: 1, term: 1 }, commit: 0 }) };
  const attempts: { term: number; pause: number }[] = [];
  const catchUp = new CatchUp(port as never, (_from, { term }) => {
    attempts.push({ term, pause: catchUp.backOff() });
    return Promise.resolve(null);
  });
  onTestFinished(() => catchUp.stop());
  const offer = (term: number) => catchUp.onOffer(1, { term, to: 1, snapshot: { index: 5 } } as never);
  return { catchUp, attempts, offer };
}

function frozenClock() {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  return clock;
}

it('a failed fetch is repeated only after its pause, however often the leader offers its snapshot', async () => {
  const clock = frozenClock();
  const { attempts, offer } = failingFollower();
  for (let count = 0; count < 10; count += 1) await new Promise((next) => setImmediate(next, offer(1)));
  expect(attempts).toHaveLength(1);
  clock.mockReturnValue(250);
  await vi.waitUntil(() => attempts.length > 1, { timeout: 60_000 });
  expect(attempts.map(({ pause }) => pause)).toEqual([250, 500]);
});

it('the pauses double up to a limit, and the leader of a later term is asked without one', async () => {
  frozenClock();
  const { catchUp, attempts, offer } = failingFollower();
  offer(1);
  const pauses = Array.from({ length: 8 }, () => catchUp.backOff());
  expect(pauses).toEqual([500, 1000, 2000, 4000, 8000, 16_000, 32_000, 32_000]);
  offer(2);
  await vi.waitUntil(() => attempts.length > 1, { timeout: 60_000 });
  expect(attempts[1]).toEqual({ term: 2, pause: 250 });
});
