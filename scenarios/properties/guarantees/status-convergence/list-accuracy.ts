import type { Micros } from '../../../../sim/index.ts';
import type { Reporter } from '../../cluster.ts';
import { declared } from '../../declaration.ts';
import type { Observation } from '../../documented/observation.ts';
import { CONVERGENCE_BOUND } from '../../documented/status-convergence.ts';
import { TrueStatuses } from '../../documented/true-statuses.ts';
import type { TrueStatus } from '../../documented/true-statuses.ts';

/** The property that {@link checkListAccuracy} checks. */
export const LIST_ACCURACY = declared({ tier: 'guarantee', subject: 'status-convergence' }, [
  {
    id: 'lists-are-right',
    sentence:
      'With the documented settings and delays, and at most 5 % of the messages lost, at least 99.9 % of the statuses in all lists are correct, among those whose causes have been constant for 3 s.',
    requirements: ['S1.6'],
    kind: 'always',
  },
]);

/** The largest share of observations that may be wrong (requirement S1.6). */
const MAX_WRONG_SHARE = 0.001;
/** The number of observations below which a share of 0.1 % is not meaningful. */
const MIN_OBSERVATIONS = 10_000;
/** One observation of each row is counted whenever true time is a multiple of this interval. */
const OBSERVATION_INTERVAL: Micros = 100_000;

/** A period in which a row and its true status are constant. */
interface Period {
  readonly from: Micros;
  readonly isCorrect: boolean;
}

/**
 * Measures `statusAccuracy`, the share of correct rows from 3 s after a change, and checks lists-are-right if
 * `isPromised`.
 */
export function checkListAccuracy(world: Observation, report: Reporter, isPromised: boolean): void {
  const statuses = TrueStatuses.of(world);
  const periods = new Map<TrueStatus, Period>();
  const totals = { correct: 0, wrong: 0 };
  const observationsFrom = (start: Micros): number =>
    Math.max(0, Math.ceil(world.now / OBSERVATION_INTERVAL) - Math.ceil(start / OBSERVATION_INTERVAL));

  function open(truth: TrueStatus): void {
    if (truth.online === undefined) return;
    const isCorrect = statuses.listed(truth) === truth.online;
    periods.set(truth, { from: world.now, isCorrect });
  }

  function close(truth: TrueStatus | undefined): void {
    const period = truth === undefined ? undefined : periods.get(truth);
    if (truth === undefined || period === undefined) return;
    periods.delete(truth);
    const count = observationsFrom(Math.max(period.from, truth.since + CONVERGENCE_BOUND));
    if (count === 0) return;
    report.share('statusAccuracy', period.isCorrect ? count : 0, count);
    totals[period.isCorrect ? 'correct' : 'wrong'] += count;
  }

  statuses.listen({
    onTruth(truth, previous) {
      close(previous);
      open(truth);
    },
    onListed(truth) {
      close(truth);
      open(truth);
    },
  });
  world.listen({
    onEnd() {
      for (const truth of periods.keys()) close(truth);
      const total = totals.correct + totals.wrong;
      if (!isPromised || total < MIN_OBSERVATIONS) return;
      report.exercise('lists-are-right');
      if (totals.wrong <= total * MAX_WRONG_SHARE) return;
      report.violate('lists-are-right', {
        node: null,
        message: `Too many statuses in the controllers' lists are still wrong 3 s or more after the last change.`,
        expected: `at least 99.9 % of ${total} observations correct`,
        seen: `${totals.correct}`,
      });
    },
  });
}
