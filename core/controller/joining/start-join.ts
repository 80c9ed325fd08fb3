import { answerTo } from '../asking/asked.ts';
import type { Asker } from '../asking/asked.ts';
import { KEEP_DATA } from '../data-advice.ts';
import { answered, ended, endNote, FIRST_STEP, onFinding, runStep } from './join-steps.ts';
import type { Tell } from './join-steps.ts';
import { isBound, memberOf, refusal } from './join-context.ts';
import type { JoinContext, JoinFinding, JoinOutbox, JoinQuestion, JoinRefusal } from './join-context.ts';
import { withJob } from './leading.ts';
import type { Job, Leading } from './leading.ts';
import { joinNumber } from './target.ts';

const MAX_ASKERS = 16;

/**
 * Handles a join request at the leader. In two cases it sends no response, and the requester retries. First, until an
 * entry of its own term is committed: only then is a refusal reliable, because an earlier leader's change is either
 * in this log or can never commit. Second, while the node is in the configuration and its own join or another one is
 * unfinished: this same request may have added it under an earlier leader.
 */
export function onAsk(
  leading: Leading,
  asker: Asker,
  question: JoinQuestion,
  context: JoinContext,
  tell: Tell,
  out: JoinOutbox,
): Leading {
  if (!context.ready) return leading;
  const given = answerTo(leading.answers, context.term, asker.from, asker.ask);
  if (given !== undefined) {
    tell(asker, given);
    return leading;
  }
  const job = leading.job;
  if (job !== null && isSame(job.question, question)) {
    if (job.askers.some((each) => each.from === asker.from && each.ask === asker.ask)) return leading;
    return job.askers.length >= MAX_ASKERS
      ? leading
      : withJob(leading, { ...job, askers: [...job.askers, asker] });
  }
  const member = memberOf(context.active, question.node);
  if (member !== undefined && (job !== null || !member.recorded)) return leading;
  const other = job?.question.node ?? otherInProgress(context, question.node);
  if (job === null && other < 0) return begin(leading, asker, question, context, tell, out);
  const why = refusal('JOIN_IN_PROGRESS', `the join of node ${other} is under way`);
  const outcome = { kind: 'refused', refusal: why } as const;
  out.note(endNote(context, -1, question.node, outcome));
  return answered(leading, [asker], outcome, context, tell);
}

function isSame(one: JoinQuestion, other: JoinQuestion): boolean {
  return one.node === other.node && one.address === other.address && one.suffrage === other.suffrage;
}

function begin(
  leading: Leading,
  asker: Asker,
  question: JoinQuestion,
  context: JoinContext,
  tell: Tell,
  out: JoinOutbox,
): Leading {
  const { now, settings } = context;
  const job: Job = {
    join: joinNumber(context.term, leading.count),
    question,
    askers: [asker],
    step: FIRST_STEP,
    deadline: now + settings.stepTimeout,
    retryAt: now + settings.retryInterval,
    ticket: -1,
    proposed: false,
  };
  const begun: Leading = { ...leading, count: leading.count + 1, job };
  if (settings.parseAddress(question.address) !== question.address) {
    const why = refusal('INVALID_ADDRESS', `'${question.address}' is no address`);
    return ended(begun, job, { kind: 'refused', refusal: why }, context, tell, out);
  }
  if (question.node === context.self) return joinsItself(begun, job, context, tell, out);
  runStep(job, context, out);
  return begun;
}

/** Handles a request to join the leader itself: it is a member, so only its identity is checked against the request. */
function joinsItself(leading: Leading, job: Job, context: JoinContext, tell: Tell, out: JoinOutbox): Leading {
  const { self, cluster, incarnation, apiReady: api } = context;
  const checked = onFinding(leading, self, job.join, { layer: 'network', api }, context, tell, out);
  return onFinding(checked, self, job.join, { layer: 'state', cluster, incarnation }, context, tell, out);
}

/** The result of validating a target's response. */
type Verdict =
  | { readonly kind: 'passed'; readonly found: string }
  /** The target is already this member. */
  | { readonly kind: 'repeated'; readonly found: string }
  | { readonly kind: 'refused'; readonly refusal: JoinRefusal };

/** Validates one layer (requirements S2.1 to S2.3), using only that layer's data. */
export function judge(finding: JoinFinding, question: JoinQuestion, context: JoinContext): Verdict {
  switch (finding.layer) {
    case 'network':
      if (finding.api) return passed('the connection and the API endpoint answer');
      return refused('UNREACHABLE', 'the connection answers, but the API endpoint does not');
    case 'state':
      return judgeState(finding.cluster, finding.incarnation, question, context);
    case 'consistency':
      return judgeConsistency(finding, question, context);
  }
}

function judgeState(
  cluster: number,
  incarnation: number,
  question: JoinQuestion,
  context: JoinContext,
): Verdict {
  if (cluster === 0) return passed('not initialised');
  if (cluster !== context.cluster) {
    return refused('ALREADY_INITIALIZED', `initialised: a member of cluster ${cluster}`);
  }
  const member = memberOf(context.committed, question.node);
  if (member === undefined || member.incarnation !== incarnation) {
    const found = 'initialised: it was a member of this cluster, and was removed';
    return refused('ALREADY_INITIALIZED', found, `${KEEP_DATA} Then ask again.`);
  }
  if (member.address !== question.address) {
    const found = `initialised: a member of this cluster at ${member.address}`;
    return refused('ALREADY_INITIALIZED', found, 'Ask with the address that the member has.');
  }
  if ((member.suffrage === 'learner') !== (question.suffrage === 'learner')) {
    const found = `initialised: a member of this cluster as ${member.suffrage}`;
    return refused('ALREADY_INITIALIZED', found, 'Ask for another suffrage of the member instead.');
  }
  return { kind: 'repeated', found: 'this very member already' };
}

function judgeConsistency(
  finding: Extract<JoinFinding, { layer: 'consistency' }>,
  question: JoinQuestion,
  context: JoinContext,
): Verdict {
  const { node, address } = question;
  const member = memberOf(context.active, node);
  if (member !== undefined) {
    return refused(
      'TOPOLOGY_CONFLICT',
      `id ${node} belongs to a member with another incarnation: its disk was lost, or another node has its id`,
      'Remove that member first, then ask again.',
    );
  }
  const holder = context.active.find((each) => each.address === address);
  if (holder !== undefined) {
    return refused('TOPOLOGY_CONFLICT', `address ${address} belongs to member ${holder.id}`);
  }
  if (finding.address !== address) {
    return refused('TOPOLOGY_CONFLICT', `the node says that its address is ${finding.address}`);
  }
  if (generation(finding.version) !== generation(context.version)) {
    return refused('TOPOLOGY_CONFLICT', `version ${finding.version} does not fit ${context.version}`);
  }
  if (finding.deployment !== context.deployment) {
    return refused('TOPOLOGY_CONFLICT', `deployment ${finding.deployment}, not ${context.deployment}`);
  }
  if (finding.founding) {
    return refused(
      'TOPOLOGY_CONFLICT',
      'the node is about to found a cluster',
      'Wait for it, then ask again.',
    );
  }
  if (finding.clusterInView !== 0 && finding.clusterInView !== context.cluster) {
    return refused('TOPOLOGY_CONFLICT', `the node knows of a cluster of its own, ${finding.clusterInView}`);
  }
  return passed('id, address, version and deployment fit');
}

/** The major version, `v1` of `v1.6.2`, which decides protocol compatibility. */
function generation(version: string): string {
  const dot = version.indexOf('.');
  return dot < 0 ? version : version.slice(0, dot);
}

function passed(found: string): Verdict {
  return { kind: 'passed', found };
}

function refused(code: JoinRefusal['code'], found: string, remedy?: string): Verdict {
  return { kind: 'refused', refusal: refusal(code, found, remedy) };
}

/** A member other than `node` that is still unbound, so that its join is in progress; -1 for none. */
function otherInProgress(context: JoinContext, node: number): number {
  const other = context.active.find((member) => member.id !== node && !isBound(member));
  return other === undefined ? -1 : other.id;
}
