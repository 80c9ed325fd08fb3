import { withLogins } from '../experiments/flow/logins.ts';
import { NOT_FOUND } from '../experiments/flow/step.ts';
import type { Step } from '../experiments/flow/step.ts';
import { kindsOf, withRoutes } from '../experiments/plan/plan-probes.ts';
import { PARAMETER } from '../experiments/plan/routes.ts';
import { userOf } from '../experiments/plan/variants.ts';
import type { Variables } from '../project/env-file.ts';
import type { Survey } from '../experiments/probes/survey.ts';

const USUAL_PREFIXES = ['/api', '/api/v1', '/v1'];

/** Replays a step. Returns null if that has failed. */
export type Replay = (step: Step) => Promise<Survey | null>;

/** Adds the prefix that the service's routes have. Tests often mount the routes without the prefix that the started service has. `stated` is the prefix of `check.yaml`. */
export async function withPrefix(
  steps: readonly Step[],
  stated: string | null,
  replay: Replay,
): Promise<readonly Step[]> {
  const prefixed = (step: Step, prefix: string): Step => ({
    ...step,
    request: { ...step.request, path: prefix + step.request.path },
  });
  if (stated !== null) return steps.map((step) => prefixed(step, stated));
  // A request without a parameter cannot fail to find a row.
  const step = kindsOf(withRoutes(steps)).find(({ route }) => !route.includes(PARAMETER))?.steps[0];
  if (step === undefined) return steps;
  for (const prefix of ['', ...USUAL_PREFIXES])
    if ((await replay(prefixed(step, prefix)))?.status !== NOT_FOUND)
      return steps.map((each) => prefixed(each, prefix));
  return steps;
}

/** Attaches logins to the steps if the service needs them. Recorded cookies are useless if their sessions were in the memory of another process. Logins are repeated only if that helps. */
export async function withSessions(steps: readonly Step[], replay: Replay): Promise<readonly Step[]> {
  const renewed = withLogins(steps);
  const step = kindsOf(withRoutes(renewed))
    .flatMap((kind) => kind.steps)
    .find(({ request, changed }) => request.login !== undefined && changed.length > 0);
  if (step === undefined) return steps;
  for (const candidate of [steps, renewed]) {
    const survey = await replay(candidate[step.index] ?? step);
    // A redirect to the login page may have the same status as a success.
    if (survey?.status === step.status && survey.changesData) return candidate;
    // The surveys then name the login as the cause.
    if (survey !== null && survey.failedLogin !== null) return candidate;
  }
  return steps;
}

/**
 * Chooses the variables of the tests that the service gets: none if they do harm, and `NODE_ENV` only as a last
 * resort, because many services do not listen in a test environment.
 */
export async function chooseVariables(
  steps: readonly Step[],
  ofTests: Variables,
  replay: (step: Step, variables: Variables) => Promise<Survey | null>,
): Promise<Variables> {
  const { NODE_ENV, ...others } = ofTests;
  const firstSteps = kindsOf(withRoutes(steps)).flatMap((kind) => kind.steps.slice(0, 1));
  const step = firstSteps.find(({ request }) => userOf(request) !== '') ?? firstSteps[0];
  if (step === undefined || Object.keys(ofTests).length === 0) return {};
  const candidates = [
    others,
    ...(NODE_ENV === undefined ? [] : [ofTests]),
    ...(Object.keys(others).length === 0 ? [] : [{}]),
  ];
  const starting: Variables[] = [];
  for (const variables of candidates) {
    const survey = await replay(step, variables);
    // A 404 means that the prefix is still missing.
    if (survey?.status === step.status || survey?.status === NOT_FOUND) return variables;
    if (survey !== null) starting.push(variables);
  }
  return starting[0] ?? {};
}
