import { isFailure } from '../lab/experiment.ts';
import type { Outcome } from '../lab/experiment.ts';
import type { ProbeRun } from './probe-run.ts';
import type { ProbeEnd } from './probe.ts';
import { IDLE_TIME } from './survey.ts';

const NOTHING_LEFT: ProbeEnd = { skipped: null, isInapplicable: true };

/**
 * Looks for a crash or a violation that was seen around one request. If the request does not cause it at once, the
 * service is left idle: first without the request, so that a timer's failure is not blamed on it, and then after it.
 */
export async function probeAlone(run: ProbeRun): Promise<ProbeEnd> {
  await run.sequence('A');
  if (await run.reportFailures()) return NOTHING_LEFT;
  for (const sequence of [[], ['A']] as const) {
    const attempt = async (): Promise<Outcome> => {
      const experiment = await run.begin(
        `${sequence.length === 0 ? 'no request' : 'one request'}, and waits`,
      );
      for (const name of sequence) run.send(experiment, name);
      await experiment.finish();
      await run.lab.idle?.(2 * IDLE_TIME);
      return experiment.outcome();
    };
    await run.lab.restartOn?.(run.probe.state);
    const outcome = await attempt();
    if (!isFailure(outcome)) continue;
    run.suspects.add({ sequence }, outcome, attempt);
    if (await run.reportFailures()) return NOTHING_LEFT;
  }
  return run.probe.hasFailedInFlow === true
    ? { skipped: 'it crashes the service or violates a property, but only after the requests before it' }
    : NOTHING_LEFT;
}
