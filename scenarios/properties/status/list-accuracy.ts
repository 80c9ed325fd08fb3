import type { Micros } from '../../../sim/index.ts';
import { CONTROLLER_DEFAULTS } from '../../input/configuration/defaults.ts';
import { DOCUMENTED_LATENCY, WORKING_LOSS, hasQueues, longestTransit } from '../bounds.ts';
import type { ClusterContext, Reporter } from '../cluster.ts';
import { always, declared } from '../declaration.ts';
import type { Observation } from '../documented/observation.ts';
import type { OverdueListener } from '../documented/status-convergence.ts';
import { StatusRows } from '../documented/status-rows.ts';
import type { StatusRow } from '../documented/status-rows.ts';
import { lacksHeartbeats } from '../documented/withheld-heartbeats.ts';

/** The property that {@link checkListAccuracy} checks. */
export const LIST_ACCURACY = declared({ tier: 'guarantee', subject: 'status-convergence' }, [
  always(
    'lists-are-right',
    'With the documented timeout and delays, and at most 5 % of the messages lost, at least 99.9 % of the statuses in all lists are correct, among those that the rules of converges-in-3s decide. Lost heartbeats are no exemption here.',
    ['S1.6'],
  ),
]);

/** The largest share of observations that may be wrong (requirement S1.6). */
const MAX_WRONG_SHARE = 0.001;
/** The number of observations below which a share of 0.1 % is not meaningful. */
const MIN_OBSERVATIONS = 10_000;
/** One observation of each row is counted whenever true time is a multiple of this interval. */
const OBSERVATION_INTERVAL: Micros = 100_000;

/**
 * Checks lists-are-right: 99.9 % of the rows that are past their limit are correct. A row that converges-in-3s exempts
 * is left out, unless the reason is lost or late heartbeats. A run is exempt with fewer than 10,000 observations, less
 * tolerant heartbeat settings than the defaults, over 5 % loss, delays over 200 ms, a bandwidth limit or saves over
 * 10 ms.
 *
 * The measures `statusAccuracy` and `statusAccuracyAtAnyTime` count an exempt row as wrong. The result must be told of
 * each overdue row.
 */
export function checkListAccuracy(
  world: Observation,
  report: Reporter,
  context: ClusterContext,
): OverdueListener {
  const exempt = new WeakSet<StatusRow>();
  const totals = { correct: 0, wrong: 0 };
  const observationsFrom = (start: Micros): number =>
    Math.max(0, Math.ceil(world.now / OBSERVATION_INTERVAL) - Math.ceil(start / OBSERVATION_INTERVAL));

  StatusRows.of(world).listen({
    onEnd(row) {
      const { from, online, expected, reach } = row;
      const isCorrect = online === (expected?.online ?? reach.isReachable);
      const all = observationsFrom(from);
      if (all > 0) report.share('statusAccuracyAtAnyTime', isCorrect ? all : 0, all);
      const due = observationsFrom(
        Math.max(from, expected === undefined ? Infinity : expected.since + expected.limit),
      );
      if (due === 0) return;
      report.share('statusAccuracy', isCorrect ? due : 0, due);
      if (!exempt.has(row)) totals[isCorrect ? 'correct' : 'wrong'] += due;
    },
  });
  world.listen({
    onEnd() {
      const total = totals.correct + totals.wrong;
      if (!isDocumented(context) || total < MIN_OBSERVATIONS) return;
      report.exercise('lists-are-right');
      if (totals.wrong <= total * MAX_WRONG_SHARE) return;
      report.violate('lists-are-right', {
        node: null,
        message: `Too many statuses in the controllers' lists are still wrong after their limit.`,
        expected: `at least 99.9 % of ${total} observations correct`,
        seen: `${totals.correct}`,
      });
    },
  });
  return (row, _expected, excuse) =>
    void (excuse === null || lacksHeartbeats(excuse) ? exempt.delete(row) : exempt.add(row));
}

/** Returns whether the heartbeats, the network and the disks are those for which the share is documented (requirements S1.5 and S1.7). */
function isDocumented(context: ClusterContext): boolean {
  const { controller, profile } = context;
  const { baseTimeout, dynamicAdjustment, interval } = controller?.heartbeat ?? CONTROLLER_DEFAULTS.heartbeat;
  const documented = CONTROLLER_DEFAULTS.heartbeat;
  return (
    baseTimeout >= documented.baseTimeout &&
    interval <= documented.interval &&
    dynamicAdjustment &&
    profile.network.loss <= WORKING_LOSS &&
    longestTransit(context) <= DOCUMENTED_LATENCY &&
    !hasQueues(context)
  );
}
