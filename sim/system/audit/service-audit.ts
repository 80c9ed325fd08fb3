import { formatResponse } from '../../consensus/story/format-response.ts';
import type { ObligationResult } from '../../checks/property/obligations.ts';
import { SERVED_REQUESTS, doubt } from '../../checks/property/obligations.ts';
import type { Audit } from '../../runs/results/audit.ts';
import { DEFAULT_RECOVERY } from '../definition/normal-definition.ts';
import { RequestOutcomes } from './request-outcomes.ts';
import type { RequestOutcome } from './request-outcomes.ts';
import type { AuditedRun } from './audited-run.ts';
import { NodeActivity } from './node-activity.ts';

/** Fewer requests or inputs can all come to nothing by chance. */
const MIN_IN_VAIN = 5;

const SAY_WHAT_SERVES = 'If that is a success, say so with the option isServed.';

const isServed = ({ outcome }: RequestOutcome): boolean => outcome === 'served';

/**
 * Every invariant holds in a system that does nothing. So some run of a campaign must serve a request, and some run must
 * still work after the restart of each node. The rule is the same for processes and programs. It makes a campaign vacuous
 * if the system's `isServed` accepts no response, and otherwise incomplete.
 */
export function serviceAudit(run: AuditedRun): Audit {
  const { definition, system } = run;
  const [program] = system.programs;
  const { isServed: stated } = definition;
  const terms = {
    isServed: (response: unknown): boolean | null => {
      const byDefault = program?.isServed === undefined ? true : program.isServed(response);
      return byDefault === null || stated === undefined ? byDefault : Boolean(stated(response));
    },
    isStated: stated !== undefined,
    countsMessages: program === undefined,
    ...(program?.operationIn !== undefined && { operationIn: program.operationIn }),
  };
  let watched: { readonly requests: RequestOutcomes; readonly activity: NodeActivity } | undefined;
  return {
    watches: [
      (view) => {
        watched = { requests: new RequestOutcomes(view, terms), activity: new NodeActivity(view, program) };
        return { parts: [watched.requests, watched.activity] };
      },
    ],
    results({ counts }) {
      if (watched === undefined) return [];
      const { all } = watched.requests;
      const main = mainSource(run, all);
      const judged = all.filter(({ source }) => source === main);
      return [
        ...served(judged, all, run, watched.activity),
        ...(Object.keys(counts.faults).length === 0 ? servedWithoutFaults(judged, run) : []),
        ...servedAfterRestarts(judged, watched.activity),
        ...activeAfterRestarts(watched.activity),
        ...(definition.responses === 'expected' ? stuckClients(judged, watched.activity, run) : []),
      ];
    },
  };
}

/** The requests of the plan show what users get. Without responses to them, those of the clients stand in. */
function mainSource({ definition }: AuditedRun, all: readonly RequestOutcome[]): RequestOutcome['source'] {
  return definition.responses !== 'none' && all.some(({ source }) => source === 'plan') ? 'plan' : 'client';
}

function served(
  judged: readonly RequestOutcome[],
  all: readonly RequestOutcome[],
  { definition, system, hasRequests }: AuditedRun,
  activity: NodeActivity,
): readonly ObligationResult[] {
  const [first] = judged;
  const isPlanned = first?.source === 'plan';
  // Clients retry on their own, so a run that happens to have no planned request must not vouch for the others.
  if (!isPlanned && hasRequests && definition.responses !== 'none') return [];
  const id = isPlanned ? SERVED_REQUESTS : "the clients' requests";
  const last = judged.findLast(({ outcome }) => outcome !== 'open');
  const example = formatResponse(last?.response);
  if (isPlanned && definition.isServed !== undefined) {
    const isMet = all.some((each) => (each.source === 'plan' || each.source === 'cluster') && isServed(each));
    const reason =
      last === undefined
        ? 'because none of them got a response'
        : `because isServed accepts none of their responses, such as ${example}`;
    return [{ id, isMet, reason, isRequired: true }];
  }
  if (first === undefined) return [];
  const unmet = (reason: string, remedy?: string): readonly ObligationResult[] =>
    judged.length < (isPlanned ? 1 : MIN_IN_VAIN)
      ? []
      : [{ id, isMet: false, reason: `which ${reason}`, ...(remedy !== undefined && { remedy }) }];
  const met = [{ id, isMet: true, reason: '' }];
  if (last === undefined) {
    // A member can also reach its client with a plain message.
    if (!isPlanned && activity.hasReachedClient) return met;
    if (definition.responses === 'none' && !(hasRequests && activity.areMembersMute)) return [];
    if (definition.responses === 'none') return unmet('got no response, and no member has sent any message');
    return unmet('got no response', "If they are meant to get none, give the system responses: 'none'.");
  }
  const hint = isPlanned ? SAY_WHAT_SERVES : undefined;
  if (!judged.some(isServed))
    // The report of a vacuous campaign has the errors of programs.
    return last.outcome === 'unserved' ? [] : unmet(`seem to be all refused, as with ${example}`, hint);
  const isConstant = judged.every(
    ({ outcome, response }) => outcome === 'open' || formatResponse(response) === example,
  );
  return system.programs.length === 0 &&
    !activity.hasRequestActed &&
    isConstant &&
    judged.length >= MIN_IN_VAIN
    ? unmet(`all got the response ${example}, and changed nothing`, hint)
    : met;
}

/** No other run can vouch for one that serves nothing although it has no fault. */
function servedWithoutFaults(
  judged: readonly RequestOutcome[],
  { system }: AuditedRun,
): readonly ObligationResult[] {
  const areAllUnserved =
    judged.length >= MIN_IN_VAIN && judged.every(({ outcome }) => outcome === 'unserved');
  return system.programs.length > 0 && areAllUnserved
    ? [doubt(SERVED_REQUESTS, 'of which some run without faults has served none')]
    : [];
}

function servedAfterRestarts(
  judged: readonly RequestOutcome[],
  { restarts }: NodeActivity,
): readonly ObligationResult[] {
  const lastServed = judged.findLast(isServed)?.event;
  if (lastServed === undefined) return [];
  return restarts.flatMap(({ name, event }): ObligationResult[] => {
    const id = `the restart of ${name}`;
    const isMet = lastServed > event;
    const isEvident = judged.filter((each) => each.event > event).length >= MIN_IN_VAIN;
    return isMet || isEvident
      ? [{ id, isMet, reason: 'after which no request was ever served again', needsCampaign: true }]
      : [];
  });
}

/**
 * A client can always repeat its message, so no fault excuses a request that it never completes. One that it has forgotten in
 * a crash does not count, and neither does one of a client that was still making progress. Programs have `answersInTheEnd`.
 */
function stuckClients(
  judged: readonly RequestOutcome[],
  { stoppedIn }: NodeActivity,
  { system: { names, clients, programs }, input: { seed, span } }: AuditedRun,
): readonly ObligationResult[] {
  if (programs.length > 0 || span.recovery < DEFAULT_RECOVERY) return [];
  return clients.flatMap((name): ObligationResult[] => {
    const node = names.indexOf(name);
    const own = judged.filter((each) => each.source === 'plan' && each.node === node);
    const lateFrom = span.chaos + span.recovery / 2;
    const stuck = own.filter(
      ({ outcome, event, changedAt }) =>
        outcome === 'open' && event > (stoppedIn[node] ?? -1) && changedAt < lateFrom,
    );
    const isProgressing = own.some(({ outcome, changedAt }) => outcome !== 'open' && changedAt >= lateFrom);
    // The lack of any response has its own obligation.
    if (stuck.length === 0 || isProgressing || judged.every(({ outcome }) => outcome === 'open')) return [];
    const reason = `of which ${stuck.length} never got a response with seed ${seed}, not even in the recovery`;
    const remedy =
      "Let the client retry or give up, or give the system a longer recovery. If a request may stay open, give it responses: 'optional'.";
    return [{ id: `the requests of ${name}`, isMet: false, reason, remedy }];
  });
}

/** The other members can hide from the clients that one has stopped for good. */
function activeAfterRestarts({ restarts }: NodeActivity): readonly ObligationResult[] {
  return restarts.flatMap(({ name, hadSent, hasSent, inputs }): ObligationResult[] =>
    hasSent || (hadSent && inputs >= MIN_IN_VAIN)
      ? [
          {
            id: `the restarted node ${name}`,
            isMet: hasSent,
            reason: 'which never sent a message or a response again',
            remedy: "If it is meant to stop for good, give the system faults: { except: ['crash'] }.",
            needsCampaign: true,
          },
        ]
      : [],
  );
}
