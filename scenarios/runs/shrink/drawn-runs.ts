import { streams } from '../../../sim/index.ts';
import type { Stream } from '../../../sim/index.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { costOf, faultsOf } from './candidate.ts';
import type { Candidate, FailingRun, RunPass, RunSource } from './candidate.ts';

/** The seeds of drawn runs range from 1 to this number, so that they are short. */
const MAX_SEED = 99;

/** The minimum cost of a run in member-seconds. A run of a few milliseconds still has to be prepared. */
const MIN_COST = 50;

/** What the drawn runs may cost before the first cut, in member-seconds. Most failures need no more. */
const HEAD_START = 1000;

/** Once the drawn runs have cost this much without any fault being removed, they get three times the work of the cuts. */
const STUCK_AFTER = 20_000;
const STUCK_SHARE = 3;

/**
 * Returns what the drawn runs may cost without removing a fault, in member-seconds. With controllers, 10,000 take one or two
 * seconds of CPU time. The fewer faults are left, the less another success is worth.
 */
function budgetFor(faults: number): number {
  if (faults > 5) return 150_000;
  return [0, 1000, 5000][faults] ?? 20_000;
}

/**
 * Returns a pass that divides its work between `cuts` and short runs from the `sources`, each with another seed. When
 * one of those fails, the cuts begin again from it.
 *
 * Cuts get stuck where the other faults only bring the cluster into the state that the failure needs, for example by making a
 * certain node the leader. A short run reaches that state by chance. Nothing tells in advance which of them will succeed, so
 * none has to wait until another has given up.
 */
export function withDrawnRuns(cuts: RunPass, sources: readonly RunSource[]): RunPass {
  return function* (original) {
    const stream = streams(original.candidate.seed).stream('shrink/drawn-runs');
    const accounts = sources.map((source) => ({ source, spent: 0 }));
    let smallest = original;
    let search = cuts(smallest);
    let cut = search.next();
    let credit = HEAD_START;
    for (;;) {
      const faults = faultsOf(smallest.candidate.scenario).length;
      const spent = accounts.reduce((sum, account) => sum + account.spent, 0);
      const mayDraw = (credit > 0 || cut.done === true) && spent < budgetFor(faults);
      const due = mayDraw ? dueSource(accounts, original, smallest) : null;
      if (due !== null) {
        const drawn = { scenario: due.draw(stream), seed: stream.int(1, MAX_SEED) };
        due.account.spent += chargeFor(drawn);
        credit -= chargeFor(drawn);
        const found = yield drawn;
        if (found !== null) {
          smallest = found;
          search = cuts(found);
          cut = search.next();
          credit = HEAD_START;
        }
      } else if (cut.done === true) {
        return cut.value;
      } else {
        credit += chargeFor(cut.value) * (spent > STUCK_AFTER ? STUCK_SHARE : 1);
        const found = yield cut.value;
        smallest = found ?? smallest;
        cut = search.next(found);
      }
      if (faultsOf(smallest.candidate.scenario).length < faults)
        for (const account of accounts) account.spent = 0;
    }
  };
}

/** A source, and what its runs have cost since the last fault was removed. */
interface Account {
  readonly source: RunSource;
  spent: number;
}

/** Returns the source that has spent least, among those that have runs to offer. */
function dueSource(
  accounts: readonly Account[],
  original: FailingRun,
  smallest: FailingRun,
): { readonly account: Account; readonly draw: (stream: Stream) => Scenario } | null {
  for (const account of accounts.toSorted((a, b) => a.spent - b.spent)) {
    const draw = account.source(original, smallest);
    if (draw !== null) return { account, draw };
  }
  return null;
}

function chargeFor({ scenario }: Candidate): number {
  return Math.max(MIN_COST, costOf(scenario));
}
