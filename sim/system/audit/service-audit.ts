import { formatResponse } from '../../consensus/story/format-response.ts';
import { gap, met, missed, missedByChance, untested } from '../../checks/property/claim.ts';
import { SERVED_REQUESTS } from '../../checks/property/obligations.ts';
import { DEFAULT_RECOVERY } from '../definition/normal-definition.ts';
import { RequestOutcomes } from './request-outcomes.ts';
import type { RequestOutcome } from './request-outcomes.ts';
import type { Audit, AuditedRun } from './audited-run.ts';
import { NodeActivity } from './node-activity.ts';

/** Fewer requests or inputs can all come to nothing by chance. */
const MIN_IN_VAIN = 5;

const CLIENT_REQUESTS = "the clients' requests";

const SAY_WHAT_SERVES = 'If that is a success, say so with the option isServed.';
const SAY_THAT_NONE_IS_DUE = "If they are meant to get none, give the system responses: 'none'.";

const isServed = ({ outcome }: RequestOutcome): boolean => outcome === 'served';

/**
 * Every invariant holds in a system that does nothing. So some run of a campaign must serve a request, and some run must
 * still work after the restart of each node. The rule is the same for processes and programs. It makes a campaign vacuous
 * if the system's `isServed` accepts no response, and otherwise incomplete.
 */
export const serviceAudit: Audit = (run) => {
  const { definition, system, view, claim } = run;
  const [program] = system.programs;
  const { isServed: stated } = definition;
  const requests = new RequestOutcomes(view, {
    isServed: (response: unknown): boolean | null => {
      const byDefault = program?.isServed === undefined ? true : program.isServed(response);
      return byDefault === null || stated === undefined ? byDefault : Boolean(stated(response));
    },
    isStated: stated !== undefined,
    countsMessages: program === undefined,
    ...(program?.operationIn !== undefined && { operationIn: program.operationIn }),
  });
  const activity = new NodeActivity(view, program);
  return {
    parts: [requests, activity],
    onResult({ counts }) {
      const { all } = requests;
      // The requests of the plan show what users get. Without responses to them, those of the clients stand in.
      const hasPlan = definition.responses !== 'none' && all.some(({ source }) => source === 'plan');
      const judged = all.filter(({ source }) => source === (hasPlan ? 'plan' : 'client'));
      auditServed(judged, all, activity, run);
      // No other run can vouch for one that serves nothing although it has no fault.
      const isDead = judged.length >= MIN_IN_VAIN && judged.every(({ outcome }) => outcome === 'unserved');
      if (isDead && program !== undefined && Object.keys(counts.faults).length === 0)
        claim(gap(SERVED_REQUESTS, 'of which some run without faults has served none'));
      auditRestarts(judged, activity, run);
      if (definition.responses === 'expected') auditClients(judged, activity, run);
    },
  };
};

type Requests = readonly RequestOutcome[];

function auditServed(judged: Requests, all: Requests, activity: NodeActivity, run: AuditedRun): void {
  const { definition, system, hasRequests, claim } = run;
  const isPlanned = judged[0]?.source === 'plan';
  const needsNone = definition.responses === 'none';
  // Clients retry on their own, so a run that happens to have no planned request must not vouch for the others.
  if (judged.length === 0 || (!isPlanned && hasRequests && !needsNone)) return;
  const subject = isPlanned ? SERVED_REQUESTS : CLIENT_REQUESTS;
  const last = judged.findLast(({ outcome }) => outcome !== 'open');
  const example = formatResponse(last?.response);
  if (isPlanned && definition.isServed !== undefined) {
    if (all.some((each) => each.source !== 'client' && isServed(each))) return claim(met(subject));
    if (last === undefined) return claim(untested(subject, 'because none of them got a response'));
    return claim(untested(subject, `because isServed accepts none of their responses, such as ${example}`));
  }
  const isConstant = judged.every(
    ({ outcome, response }) => outcome === 'open' || formatResponse(response) === example,
  );
  const areMany = judged.length >= MIN_IN_VAIN;
  const isInert = system.programs.length === 0 && !activity.hasRequestActed && isConstant && areMany;
  // A member can also reach its client with a plain message.
  if (last === undefined ? !isPlanned && activity.hasReachedClient : judged.some(isServed) && !isInert)
    return claim(met(subject));
  if (!isPlanned && !areMany) return;
  const hint = isPlanned ? SAY_WHAT_SERVES : undefined;
  if (judged.some(isServed))
    claim(missed(subject, `which changed nothing, and all got the response ${example}`, hint));
  // The report of a vacuous campaign has the errors of requests that were not served.
  else if (last?.outcome === 'doubtful')
    claim(missed(subject, `which seem to be all refused, as with ${example}`, hint));
  else if (last === undefined && !needsNone)
    claim(missed(subject, 'which got no response', SAY_THAT_NONE_IS_DUE));
  else if (last === undefined && hasRequests && activity.areMembersMute)
    claim(missed(CLIENT_REQUESTS, 'which made no member send any message'));
}

function auditRestarts(judged: Requests, { restarts }: NodeActivity, { claim }: AuditedRun): void {
  const lastServed = judged.findLast(isServed)?.event;
  for (const { name, event, hadSent, hasSent, inputs } of restarts) {
    const unserved = missedByChance(`the restart of ${name}`, 'after which no request was ever served again');
    const isEvident = judged.filter((each) => each.event > event).length >= MIN_IN_VAIN;
    if (lastServed !== undefined && (lastServed > event || isEvident)) claim(unserved, lastServed > event);
    // The other members can hide from the clients that one has stopped for good.
    const reason = 'which never sent a message or a response again';
    const remedy = "If it is meant to stop for good, give the system faults: { except: ['crash'] }.";
    if (hasSent || (hadSent && inputs >= MIN_IN_VAIN))
      claim(missedByChance(`the restarted node ${name}`, reason, remedy), hasSent);
  }
}

/**
 * A client can always repeat its message, so no fault excuses a request that it never completes. One that it has forgotten in
 * a crash does not count, and neither does one of a client that was still making progress. Programs have `answersInTheEnd`.
 */
function auditClients(
  judged: Requests,
  { stoppedIn }: NodeActivity,
  { system, input, claim }: AuditedRun,
): void {
  const { chaos, recovery } = input.span;
  // The lack of any response has its own claim.
  const areAllOpen = judged.every(({ outcome }) => outcome === 'open');
  if (system.programs.length > 0 || recovery < DEFAULT_RECOVERY || areAllOpen) return;
  const lateFrom = chaos + recovery / 2;
  for (const name of system.clients) {
    const node = system.names.indexOf(name);
    const own = judged.filter((each) => each.source === 'plan' && each.node === node);
    const stuck = own.filter(
      ({ outcome, event, changedAt }) =>
        outcome === 'open' && event > (stoppedIn[node] ?? -1) && changedAt < lateFrom,
    );
    const isProgressing = own.some(({ outcome, changedAt }) => outcome !== 'open' && changedAt >= lateFrom);
    const reason = `of which ${stuck.length} never got a response, not even in the recovery`;
    const remedy =
      "Let the client retry or give up, or give the system a longer recovery. If a request may stay open, give it responses: 'optional'.";
    if (stuck.length > 0 && !isProgressing) claim(missed(`the requests of ${name}`, reason, remedy));
  }
}
