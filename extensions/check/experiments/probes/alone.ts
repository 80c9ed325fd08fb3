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
  const { preceding } = run.probe;
  if (preceding !== undefined)
    return (await failsWhenIdle(run, ['A']))
      ? NOTHING_LEFT
      : { skipped: 'it has crashed the service or violated a property, but not when the flow was repeated' };
  await run.sequence('A');
  const hasFailed =
    (await run.reportFailures()) || (await failsWhenIdle(run, [])) || (await failsWhenIdle(run, ['A']));
  return hasFailed ? NOTHING_LEFT : { ...NOTHING_LEFT, isInconclusive: true };
}

/** Restarts the service, sends the requests, and waits. Returns whether it has reported a failure. */
async function failsWhenIdle(run: ProbeRun, sequence: readonly 'A'[]): Promise<boolean> {
  const attempt = async (): Promise<Outcome> => {
    const experiment = await run.begin(`${sequence.length === 0 ? 'no request' : 'one request'}, and waits`);
    for (const request of [
      ...(run.probe.preceding ?? []),
      ...sequence.map((name) => run.subject(name).request),
    ]) {
      experiment.send('A', request);
      await experiment.finish();
    }
    await run.lab.idle?.(2 * IDLE_TIME);
    return experiment.outcome();
  };
  await run.lab.restartOn?.(run.probe.state);
  const outcome = await attempt();
  if (!isFailure(outcome)) return false;
  run.suspects.add({ sequence }, outcome, attempt);
  return run.reportFailures();
}
