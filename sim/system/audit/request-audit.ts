import { missed, missedByChance, warning } from '../../checks/property/claim.ts';
import { isPlannedOperation } from '../../consensus/operations.ts';
import { formatDuration } from '../../primitives/clock/duration.ts';
import { entriesAsWritten } from '../../primitives/values/as-written.ts';
import type { Audit } from './audited-run.ts';

/** The max length of a request's text in a report. */
const MAX_TEXT_LENGTH = 100;

/** Each request of the option `requests` must be sent in some run, and a system with clients must send something. */
export const requestAudit: Audit = (run) => {
  const { definition, system, scope, hasRequests, claim } = run;
  if (hasRequests && scope.requests === 'omitted') {
    const remedy = 'Add `generate: [requests]` to the scenario, or `requests: []` if it is meant to be idle.';
    const unsent = missed("the system's requests", 'because the scenario sends none of them', remedy);
    return { onResult: ({ counts }) => claim(unsent, counts.requests > 0) };
  }
  if (!hasRequests && system.clients.length > 0 && system.programs.length === 0) {
    const remedy = "Give the system the option 'requests'.";
    const idle = missed('the clients', 'because no run had a request or a message', remedy);
    return { onResult: ({ counts }) => claim(idle, counts.requests + counts.sent > 0) };
  }
  if (scope.requests === 'listed') return lastRequest(run);
  // A custom generator may replace the requests, and a function of the settings may give each run other ones.
  const isListed = definition.generate === undefined && typeof definition.requests !== 'function';
  if (scope.requests === 'generated' && isListed) return eachRequest(run);
};

/**
 * Requests are compared by their bodies, because a declared cluster sends them to its leader instead of the listed node. A
 * state machine in the group `client` that has no requests must at least get a message, or have a timer.
 */
const eachRequest: Audit = ({ system: { names, clients, programs, requests }, input: { plan }, claim }) => {
  const unlisted = programs.length > 0 ? [] : clients.filter((name) => (requests[name] ?? []).length === 0);
  const [sent, active] = [new Set<unknown>(), new Set<number>()];
  return {
    onPlannedRequest: (position) => void sent.add(plan.requests[position]?.body),
    ...(unlisted.length > 0 && {
      onStep: (node, _before, _after, input) => void (input !== null && active.add(node)),
    }),
    onResult() {
      const texts = new Set([...sent].map(textOf));
      const unsent = 'because no run has sent it';
      for (const text of entriesAsWritten(requests).flatMap(([, bodies]) => bodies.map(textOf)))
        claim(missedByChance(`the request ${text}`, unsent, 'Run more seeds.'), texts.has(text));
      const idle = 'has handled no request, message or timer';
      const remedy = "List its requests in the system's option 'requests'.";
      for (const name of unlisted)
        claim(warning(`the client ${name}`, idle, remedy), active.has(names.indexOf(name)));
    },
  };
};

/** The last request that a scenario lists must come before the end of some run. Operations have their own claims. */
const lastRequest: Audit = ({ input: { plan, span }, claim }) => {
  const last = plan.requests
    .filter(({ body }) => !isPlannedOperation(body))
    .toSorted((a, b) => a.at - b.at)
    .at(-1);
  if (last === undefined) return;
  const remedy = 'Send it earlier, or give the scenario a longer duration.';
  const unsent = missed(
    `the request at ${formatDuration(last.at)}`,
    'because the run ends before it',
    remedy,
  );
  claim(unsent, last.at < span.chaos + span.recovery);
  return { onPlannedRequest: (position) => void (plan.requests[position] === last && claim(unsent, true)) };
};

function textOf(body: unknown): string {
  const text = JSON.stringify(body ?? null);
  return text.length <= MAX_TEXT_LENGTH ? text : `${text.slice(0, MAX_TEXT_LENGTH)}…`;
}
