import type { WaitClue } from '../../../reports/index.ts';
import { moment } from '../../../sim/format/text/number-format.ts';
import type { ProcessTypes, RunSpec, Subsystem, Violation } from '../../../sim/index.ts';
import type { YieldNow } from '../../host/slices.ts';
import type { ExecutedLine } from '../executed-lines.ts';
import type { TakenStep } from '../taken-steps.ts';
import { DecidingLines } from './deciding-line.ts';
import { dueTimerEntries } from './due-timer.ts';
import { firstStepEntries } from './first-step.ts';
import { rareEntries } from './rare-code.ts';
import { requestEntries } from './request-branches.ts';
import { logSteps } from './step-log.ts';
import type { Retention } from './thin-steps.ts';
import type { Wait } from './wait.ts';

/** The maximum number of source lines in all clues. */
const MAX_LINES = 5;

/** A violation by something that never happened, in a run of pure processes. */
interface MissedWait {
  readonly spec: RunSpec<ProcessTypes>;
  readonly violation: Violation;
  readonly subsystem: Subsystem | undefined;
  readonly linesOf: (step: TakenStep) => readonly ExecutedLine[];
}

/**
 * Finds the clues to where a wait got stuck: the branches of its request, or else the timers that have failed to act and
 * its first step, and the code that is peculiar to it. They stay apart, because the last is only statistical, and would bury the others.
 */
export async function explainWait(
  { spec, violation, subsystem, linesOf }: MissedWait,
  yieldNow: YieldNow,
  retention?: Retention,
): Promise<readonly WaitClue[]> {
  const { node, others, subject = [], atMicros: until } = violation;
  // A property without a clock of its own waits from the end of the faults.
  const since = violation.since ?? (spec.span.chaos < until ? spec.span.chaos : 0);
  const log = await logSteps(spec, violation, since, yieldNow, retention);
  if (log === null) return [];
  const { request } = log;
  const names = new Set(spec.system.nodes.map(({ name }) => name));
  const known = new Map<TakenStep, readonly ExecutedLine[]>();
  const wait: Wait = {
    ...log,
    since: request?.at ?? since,
    until,
    nodes: [node ?? [], others, subject].flat().filter((name) => names.has(name)),
    subsystem,
    linesOf: (step) => known.getOrInsertComputed(step, linesOf),
  };
  const lines = new DecidingLines(wait);
  const timers = request === null ? dueTimerEntries(wait, node, lines) : [];
  const first = firstStepEntries(wait, lines).filter(({ line }) =>
    timers.every((each) => each.line !== line),
  );
  const exact =
    request === null
      ? [
          { title: 'Timers that have failed to act', entries: timers },
          { title: 'The step from which the deadline counts', entries: first },
        ]
      : [
          {
            title: `Where the ${request.cause} to ${request.node} at ${moment(request.at)} ended`,
            entries: requestEntries(wait, request, lines),
          },
        ];
  const { property, message, expected, seen } = violation;
  const located = exact.flatMap(({ entries }) => entries).filter(({ line }) => line !== undefined);
  const rare = {
    title: 'Code that ran during the wait or just before it, and rarely earlier',
    entries: rareEntries(wait, [property, message, expected, seen].join(' '), located).slice(
      0,
      MAX_LINES - located.length,
    ),
  };
  return [...exact, rare].filter(({ entries }) => entries.length > 0);
}
