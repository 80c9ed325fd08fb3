import { formatDuration } from '../../primitives/clock/duration.ts';
import { isPlannedOperation } from '../../consensus/operations.ts';
import type { ObligationResult } from '../../checks/property/obligations.ts';
import { allAudits, auditOf } from '../../runs/results/audit.ts';
import type { Audit } from '../../runs/results/audit.ts';
import { entriesAsWritten } from '../../primitives/values/as-written.ts';
import type { AuditedRun } from './audited-run.ts';

/** The max length of a request's text in a report. */
const MAX_TEXT_LENGTH = 100;

/** Each request of the option `requests` must be sent in some run, and a system with clients must send something. */
export function requestAudit(run: AuditedRun): Audit {
  const { definition, system, scope, hasRequests } = run;
  if (hasRequests && scope.requests === 'omitted')
    return oneOf(({ requests }) => requests > 0, {
      id: "the system's requests",
      reason: 'because the scenario sends none of them',
      remedy: 'Add `generate: [requests]` to the scenario, or `requests: []` if it is meant to be idle.',
    });
  if (!hasRequests && system.clients.length > 0 && system.programs.length === 0)
    return oneOf(({ requests, sent }) => requests + sent > 0, {
      id: 'the clients',
      reason: 'because no run had a request or a message',
      remedy: "Give the system the option 'requests'.",
    });
  if (scope.requests === 'listed') return lastRequest(run);
  // A custom generator may replace the requests, and a function of the settings may give each run other ones.
  const isListed = definition.generate === undefined && typeof definition.requests !== 'function';
  return scope.requests === 'generated' && isListed
    ? allAudits([eachRequest(run), idleClients(run)])
    : auditOf([]);
}

function oneOf(
  isMet: (counts: { readonly requests: number; readonly sent: number }) => boolean,
  obligation: Omit<ObligationResult, 'isMet'>,
): Audit {
  return { results: ({ counts }) => [{ ...obligation, isMet: isMet(counts) }] };
}

/** Requests are compared by their bodies, because a declared cluster sends them to its leader instead of the listed node. */
function eachRequest({ system, input: { plan } }: AuditedRun): Audit {
  const sent = new Set<unknown>();
  return {
    watches: [() => ({ onPlannedRequest: (position) => void sent.add(plan.requests[position]?.body) })],
    results() {
      const texts = new Set([...sent].map(textOf));
      const listed = entriesAsWritten(system.requests).flatMap(([, bodies]) => bodies.map(textOf));
      return [...new Set(listed)].map((text) => ({
        id: `the request ${text}`,
        isMet: texts.has(text),
        reason: 'because no run has sent it',
        remedy: 'Run more seeds.',
        needsCampaign: true,
      }));
    },
  };
}

/** The last request that a scenario lists must come before the end of some run. Operations have their own obligations. */
function lastRequest({ input: { plan, span } }: AuditedRun): Audit {
  const last = plan.requests
    .filter(({ body }) => !isPlannedOperation(body))
    .toSorted((a, b) => a.at - b.at)
    .at(-1);
  if (last === undefined) return auditOf([]);
  let isSent = false;
  return {
    watches: [() => ({ onPlannedRequest: (position) => void (isSent ||= plan.requests[position] === last) })],
    results: () => [
      {
        id: `the request at ${formatDuration(last.at)}`,
        isMet: last.at < span.chaos + span.recovery || isSent,
        reason: 'because the run ends before it',
        remedy: 'Send it earlier, or give the scenario a longer duration.',
      },
    ],
  };
}

/** A state machine in the group `client` that has no requests must at least get a message, or have a timer. */
function idleClients({ system: { names, clients, programs, requests } }: AuditedRun): Audit {
  const unlisted = programs.length > 0 ? [] : clients.filter((name) => (requests[name] ?? []).length === 0);
  if (unlisted.length === 0) return auditOf([]);
  const active = new Set<number>();
  return {
    watches: [
      () => ({ onStep: (node, _before, _after, input) => void (input !== null && active.add(node)) }),
    ],
    results: () =>
      unlisted.map((name) => ({
        id: `the client ${name}`,
        isMet: active.has(names.indexOf(name)),
        reason: 'has handled no request, message or timer',
        remedy: "List its requests in the system's option 'requests'.",
        isWarning: true,
      })),
  };
}

function textOf(body: unknown): string {
  const text = JSON.stringify(body ?? null);
  return text.length <= MAX_TEXT_LENGTH ? text : `${text.slice(0, MAX_TEXT_LENGTH)}…`;
}
