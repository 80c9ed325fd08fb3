import { MILLISECOND } from '../../../../sim/index.ts';
import type { Timing } from '../../experiments/lab/experiment.ts';
import type { RoutedStep } from '../../experiments/plan/plan-probes.ts';
import type { ProbeEnd } from '../../experiments/probes/probe.ts';
import type { Survey } from '../../experiments/probes/survey.ts';
import { survey } from '../../experiments/probes/survey.ts';
import { whyUncheckable } from '../../search/search.ts';
import type { InPlaceLab, ServiceTraits } from './in-place-lab.ts';

/** How long to wait after the response of a request that has made no later calls, if its work cannot be observed. */
const SHORT_AFTERMATH = 2 * MILLISECOND;
/**
 * This margin is added to the silence timeout, because a request may have to open a connection or wait for the
 * processor.
 */
const SILENCE_MARGIN = 40 * MILLISECOND;
const USED_UP =
  "the test's own request succeeded, so a stub may work only once (let it serve every call), or the service keeps state in its memory";

/**
 * Replays a request. If it reproduces its status only from the tests' own client address, all further copies use that
 * address, since a service may bind sessions to it.
 */
export async function replay(
  lab: InPlaceLab,
  step: RoutedStep,
  traits: ServiceTraits,
  ignore: readonly string[],
): Promise<Survey> {
  const first = await survey(lab, step, ignore);
  if (first.status === step.status || traits.needsClient || lab.blocked.size > 0) return first;
  traits.needsClient = true;
  const second = await survey(lab, step, ignore);
  traits.needsClient = second.status === step.status;
  return second;
}

/** Says why a replay shows that its request cannot be used for experiments, if it does. */
export function whyUnusable(lab: InPlaceLab, step: RoutedStep, replayed: Survey): string | undefined {
  return whyUncheckable({ ...step, caveat: whatIsBlocked(lab) ?? USED_UP }, replayed, []);
}

/** Names the effects that have been blocked in a lab, if there are any. */
export function whatIsBlocked({ blocked }: InPlaceLab): string | undefined {
  return blocked.size === 0 ? undefined : `${[...blocked].join(' and ')} is blocked during experiments`;
}

/** How long experiments in real time wait for the request that the lab has just replayed. */
export function timingOf(lab: InPlaceLab, replayed: Survey): Timing {
  return {
    silence: 2 * replayed.timing.silence + SILENCE_MARGIN,
    aftermath: lab.seesAllWork || lab.hasWorkedLate ? replayed.timing.aftermath : SHORT_AFTERMATH,
  };
}

/** A request that fails without interference has succeeded in its test, so the service is not to blame. */
export function withLikelyCause(end: ProbeEnd): ProbeEnd {
  return end.failsAlone === true ? { ...end, skipped: `${end.skipped}; ${USED_UP}` } : end;
}
