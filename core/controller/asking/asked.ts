import type { Micros, NodeId } from '../../process/process.ts';

/** How long the asked node tries, and how often. Microseconds of the own clock. */
export interface AskingSettings {
  /** It answers within this time, leader or no leader (requirement S2.7). */
  readonly timeout: Micros;
  /** Between two attempts to reach the leader. */
  readonly retryInterval: Micros;
}

/** What the asked side must know of the rest of the node. */
export interface AskingContext {
  readonly now: Micros;
  /** Of this very start: numbers that were never given before come from it. */
  readonly startIncarnation: number;
  /** The cluster that it belongs to; 0 for none. */
  readonly cluster: number;
  /** The leader of that which it knows of, itself perhaps; -1 for none. */
  readonly leader: NodeId;
  /** The own Raft term: that of `leader`, if there is one. */
  readonly term: number;
  /** The nodes to ask for a leader while it knows none: what discovery and gossip found. */
  readonly contacts: readonly NodeId[];
  /** Whether this node belongs to a cluster and does not know of its removal: its configuration follows the cluster's. */
  readonly isMember: boolean;
  /** Index of the configuration that it knows to be committed. */
  readonly committedIndex: number;
}

/** One request that waits for its answer. */
interface Pending<Question> {
  /** The request to answer, and its tag. */
  readonly request: number;
  readonly tag: number;
  /** Names the question among all that were ever asked; it travels with every repetition. */
  readonly ask: number;
  readonly question: Question;
  /** Own clock. */
  readonly deadline: Micros;
  readonly retryAt: Micros;
  /** How often it was sent to a contact: they take turns. */
  readonly turn: number;
  /** The leader that a contact named, its term, and its cluster; -1, -1 and 0 while none did. */
  readonly hintedLeader: NodeId;
  readonly hintedTerm: number;
  readonly hintedCluster: number;
  /** The cluster whose leaders are asked; 0 before the first. This node may join another meanwhile. */
  readonly cluster: number;
  /** The highest term whose leader was asked; -1 before that. Refusals of earlier leaders no longer count. */
  readonly askedTerm: number;
  /** The first leader that was asked; -1 before that. */
  readonly firstLeader: NodeId;
  /** That leader's term; -1 before. */
  readonly firstTerm: number;
  /** It has succeeded at this configuration, which this node must have before it says so; -1 while it has not. */
  readonly succeededAt: number;
  /** It was so already: nothing has changed. */
  readonly unchanged: boolean;
}

/** The requests that wait for their answers. */
export interface Asked<Question> {
  /** Numbers the questions of this start. */
  readonly count: number;
  readonly pending: readonly Pending<Question>[];
}

/** A question on its way: to the leader of `term`, or with term -1 to a node that may know the leader. */
interface Dispatch<Question> {
  readonly to: NodeId;
  readonly ask: number;
  readonly term: number;
  /** The leader's cluster; 0 for a contact. */
  readonly cluster: number;
  /** The leader that was asked first, which may be `to` itself; -1 while none was. */
  readonly firstLeader: NodeId;
  readonly question: Question;
}

/** Most requests that wait at one node. */
export const MAX_PENDING = 16;

/** Nothing is asked. */
export const NOTHING_ASKED = { count: 0, pending: [] } as const;

/** Room for the numbers of 8,192 questions of one start above the 2^40 incarnations; an older number's question is long over. */
const STRIDE = 2 ** 40;
const STRIDES = 2 ** 13;

/** Takes a request; null when too many wait already. */
export function withRequest<Question>(
  asked: Asked<Question>,
  request: number,
  tag: number,
  question: Question,
  settings: AskingSettings,
  context: AskingContext,
): Asked<Question> | null {
  if (asked.pending.length >= MAX_PENDING) return null;
  const pending: Pending<Question> = {
    request,
    tag,
    ask: context.startIncarnation + (asked.count % STRIDES) * STRIDE,
    question,
    deadline: context.now + settings.timeout,
    retryAt: context.now,
    turn: 0,
    hintedLeader: -1,
    hintedTerm: -1,
    hintedCluster: 0,
    cluster: 0,
    askedTerm: -1,
    firstLeader: -1,
    firstTerm: -1,
    succeededAt: -1,
    unchanged: false,
  };
  return { count: asked.count + 1, pending: [...asked.pending, pending] };
}

/** Every question that is due to be sent now, and whom to; after that, each is due again one interval later. */
export function dispatched<Question>(
  asked: Asked<Question>,
  settings: AskingSettings,
  context: AskingContext,
): { readonly asked: Asked<Question>; readonly dispatches: readonly Dispatch<Question>[] } {
  if (!asked.pending.some((each) => isDue(each, context.now))) return { asked, dispatches: [] };
  const dispatches: Dispatch<Question>[] = [];
  const pending = asked.pending.map((each) => {
    if (!isDue(each, context.now)) return each;
    const dispatch = destination(each, context);
    if (dispatch !== null) dispatches.push(dispatch);
    return sent(each, dispatch, context.now + settings.retryInterval);
  });
  return { asked: { count: asked.count, pending }, dispatches };
}

function isDue<Question>(pending: Pending<Question>, now: Micros): boolean {
  return pending.retryAt <= now && pending.succeededAt < 0;
}

function destination<Question>(
  pending: Pending<Question>,
  context: AskingContext,
): Dispatch<Question> | null {
  const { ask, question, turn, hintedLeader, hintedTerm, hintedCluster } = pending;
  const isHinted = hintedLeader >= 0 && isFor(pending, hintedCluster, hintedTerm);
  // A later leader than the own one is believed: to ask that again would bring the same hint, and so on without an end.
  const isLater = isHinted && hintedCluster === context.cluster && hintedTerm > context.term;
  if (!isLater && context.leader >= 0 && isFor(pending, context.cluster, context.term)) {
    return toLeader(pending, context.leader, context.term, context.cluster);
  }
  // A hint is used once: the next attempt asks again who leads, so that a lost leader is not asked for ever.
  if (isHinted) return toLeader(pending, hintedLeader, hintedTerm, hintedCluster);
  const contact = context.contacts[turn % Math.max(1, context.contacts.length)];
  return contact === undefined ? null : { to: contact, ask, term: -1, cluster: 0, firstLeader: -1, question };
}

function toLeader<Question>(
  { ask, question, firstLeader }: Pending<Question>,
  leader: NodeId,
  term: number,
  cluster: number,
): Dispatch<Question> {
  return { to: leader, ask, term, cluster, firstLeader: firstLeader < 0 ? leader : firstLeader, question };
}

/** Whether this is a leader to be asked: of the cluster that was asked first, and no earlier one. */
function isFor<Question>(pending: Pending<Question>, cluster: number, term: number): boolean {
  return (pending.cluster === 0 || pending.cluster === cluster) && term >= pending.askedTerm;
}

/** Field by field: without a leader, every request comes here twice a second, and a spread takes several times as long. */
function sent<Question>(
  pending: Pending<Question>,
  dispatch: Dispatch<Question> | null,
  retryAt: Micros,
): Pending<Question> {
  const toContact = dispatch !== null && dispatch.term < 0;
  return {
    ...pending,
    retryAt,
    turn: toContact ? pending.turn + 1 : pending.turn,
    hintedLeader: -1,
    hintedTerm: -1,
    hintedCluster: 0,
    cluster: dispatch === null || toContact ? pending.cluster : dispatch.cluster,
    askedTerm: dispatch === null ? pending.askedTerm : Math.max(pending.askedTerm, dispatch.term),
    firstLeader: dispatch === null || toContact ? pending.firstLeader : dispatch.firstLeader,
    firstTerm: pending.firstTerm < 0 && dispatch !== null ? dispatch.term : pending.firstTerm,
  };
}

/** What a node that is not the leader that was meant answers: whom it knows as leader. */
export interface Redirect {
  readonly ask: number;
  readonly leader: NodeId;
  readonly term: number;
  readonly cluster: number;
}

/** The answer to a question that is for another leader. */
export function redirect<Kind extends string>(
  kind: Kind,
  ask: number,
  { leader, term, cluster }: AskingContext,
): Redirect & { readonly kind: Kind } {
  return { kind, ask, leader, term, cluster };
}

/** A node has named the leader: the question is due at once, if that leader is a later one or was not asked yet. */
export function redirected<Question>(
  asked: Asked<Question>,
  { ask, leader, term, cluster }: Redirect,
  now: Micros,
): Asked<Question> {
  return altered(asked, ask, (each) => {
    if (leader < 0 || !isFor(each, cluster, term) || each.succeededAt >= 0) return each;
    return {
      ...each,
      // A leader that was asked already is asked again in its turn only, or two that disagree would keep this node busy.
      retryAt: term > each.askedTerm ? now : each.retryAt,
      hintedLeader: leader,
      hintedTerm: term,
      hintedCluster: cluster,
    };
  });
}

/** A leader says that it is done, at this configuration. */
export function succeeded<Question>(
  asked: Asked<Question>,
  ask: number,
  index: number,
  unchanged: boolean,
): Asked<Question> {
  return altered(asked, ask, (each) => ({
    ...each,
    succeededAt: Math.max(index, each.succeededAt),
    unchanged,
  }));
}

function altered<Question>(
  asked: Asked<Question>,
  ask: number,
  alter: (pending: Pending<Question>) => Pending<Question>,
): Asked<Question> {
  if (!asked.pending.some((each) => each.ask === ask)) return asked;
  const pending = asked.pending.map((each) => (each.ask === ask ? alter(each) : each));
  return { count: asked.count, pending };
}

/** The request that a refusal by the leader of `term` answers; undefined if it is answered, or a later leader was asked. */
export function refusedBy<Question>(
  asked: Asked<Question>,
  ask: number,
  term: number,
): Pending<Question> | undefined {
  return asked.pending.find((each) => each.ask === ask && each.askedTerm === term && each.succeededAt < 0);
}

/** Without the request, which has been answered. */
export function without<Question>(asked: Asked<Question>, ask: number): Asked<Question> {
  return { count: asked.count, pending: asked.pending.filter((each) => each.ask !== ask) };
}

/** Whether this node may say that it succeeded: what it acknowledges, it shows (OpenZiti #2221). */
function isVisible<Question>(pending: Pending<Question>, context: AskingContext): boolean {
  if (pending.succeededAt < 0) return false;
  // A node of another cluster shows nothing of this one.
  if (!context.isMember || context.cluster !== pending.cluster) return true;
  return context.committedIndex >= pending.succeededAt;
}

/** Answers what is visible here by now, and what has waited for too long: that is not `done`. */
export function answered<Question>(
  asked: Asked<Question>,
  context: AskingContext,
  answer: (pending: Pending<Question>, isDone: boolean) => void,
): Asked<Question> {
  let left = asked;
  for (const each of asked.pending) {
    const isDone = isVisible(each, context);
    if (!isDone && context.now < each.deadline) continue;
    answer(each, isDone);
    left = without(left, each.ask);
  }
  return left;
}

/** Why a request is refused that has waited for too long, and what was found. */
export function tooLate<Question>({
  askedTerm,
}: Pending<Question>): readonly [code: 'NO_LEADER' | 'TIMEOUT', found: string] {
  return askedTerm < 0
    ? ['NO_LEADER', 'no leader was found in time']
    : ['TIMEOUT', 'the leader has not answered in time'];
}

/** Own clock when something is due next; `Infinity` for never. */
export function askedDue<Question>(asked: Asked<Question>): Micros {
  let due = Infinity;
  for (const each of asked.pending) {
    due = Math.min(due, each.deadline, each.succeededAt < 0 ? each.retryAt : Infinity);
  }
  return due;
}

/** Who asked, and what it calls its question. */
export interface Asker {
  readonly from: NodeId;
  readonly ask: number;
}

/** An answer that a leader gave. */
interface Given<Answer> extends Asker {
  readonly answer: Answer;
}

/**
 * The last answers of a leader in its term, oldest first. A question that was repeated on its way, and arrives once more
 * after its answer, gets the same answer: it starts nothing again, which might undo what an operator did since. A question
 * of an earlier term is not taken at all, for it names the term of the leader that it was meant for.
 */
export interface Answers<Answer> {
  readonly term: number;
  readonly given: readonly Given<Answer>[];
}

const MAX_GIVEN = 64;

/** Before the first term. */
export const NO_ANSWERS = { term: -1, given: [] } as const;

/** With one more answer, given in `term`. */
export function withAnswer<Answer>(
  answers: Answers<Answer>,
  term: number,
  given: Given<Answer>,
): Answers<Answer> {
  const before = answers.term === term ? answers.given : [];
  return { term, given: [...before.slice(before.length < MAX_GIVEN ? 0 : 1), given] };
}

/** The answer that was given to this question in `term`. */
export function answerTo<Answer>(
  answers: Answers<Answer>,
  term: number,
  from: NodeId,
  ask: number,
): Answer | undefined {
  if (answers.term !== term) return undefined;
  return answers.given.find((each) => each.from === from && each.ask === ask)?.answer;
}
