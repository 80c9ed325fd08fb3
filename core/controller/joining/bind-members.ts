import type { NodeId } from '../../process/process.ts';
import { includes, isBound } from './join-context.ts';
import type { JoinContext, JoinOutbox, BindingRefusal } from './join-context.ts';
import type { LeaderJoinState, UnboundMember } from './leader-join-state.ts';

/**
 * Starts binding for each committed member without a bound record, including those that an earlier leader added.
 * Binding makes the node persist its cluster id and incarnation, and start Raft. The leader retries until the node
 * and the log confirm it, and removes the member if the node refuses or times out. A voter is bound, or it could not
 * have caught up, but the log may still lack its record.
 */
export function trackUnboundMembers(
  leading: LeaderJoinState,
  context: JoinContext,
  out: JoinOutbox,
): LeaderJoinState {
  const { now, settings, self, incarnation } = context;
  // The committed configuration of a new leader can still have an earlier incarnation of its own node. A record
  // for that one would replace the leader's own.
  const wanted = context.committed.filter(
    (member) => !member.recorded && (member.id !== self || member.incarnation === incarnation),
  );
  if (wanted.length === 0) return leading.unbound.length === 0 ? leading : { ...leading, unbound: [] };
  let changed = wanted.length !== leading.unbound.length;
  const unbound = wanted.map((member) => {
    const known = find(leading, member.id, member.incarnation);
    if (known !== undefined) return known;
    changed = true;
    const fresh: UnboundMember = {
      node: member.id,
      ticket: member.incarnation,
      deadline: now + settings.bindTimeout,
      retryAt: now + settings.retryInterval,
      address: member.id === self ? context.address : null,
      failure: null,
    };
    bindMember(fresh, context, out);
    return fresh;
  });
  return changed ? { ...leading, unbound } : leading;
}

function find(leading: LeaderJoinState, node: NodeId, ticket: number): UnboundMember | undefined {
  return leading.unbound.find((each) => each.node === node && each.ticket === ticket);
}

/**
 * Runs or retries the leader's next action for a committed member that is not recorded as bound, that is, as
 * having persisted the cluster id and started Raft. It removes the member if binding has failed, records the
 * binding in the log if the node has confirmed it, and otherwise sends `join-bind`.
 */
function bindMember(unbound: UnboundMember, context: JoinContext, out: JoinOutbox): void {
  const { node, ticket, address, failure } = unbound;
  if (failure !== null) {
    // A removal carries only an id, so the id must still belong to this incarnation.
    if (context.ready && canBind(unbound, context))
      out.requestChange('joining', ticket, { kind: 'remove', id: node });
    return;
  }
  if (address !== null) {
    out.recordBound({ node, incarnation: ticket, address });
    return;
  }
  out.send(node, {
    kind: 'join-bind',
    cluster: context.cluster,
    ticket,
    index: context.committedIndex,
    members: context.committed.map(({ id }) => id).filter((id) => id !== node),
  });
}

/**
 * Returns whether this member is in the latest configuration, and its node is not yet known to be bound (to
 * have persisted the cluster id and started Raft).
 */
function canBind({ node, ticket }: UnboundMember, context: JoinContext): boolean {
  return context.active.some((each) => each.id === node && each.incarnation === ticket && !isBound(each));
}

/**
 * Handles `join-bound`, with which a joining node confirms that it has persisted the cluster id and started
 * Raft. A late confirmation still counts while the member is in the configuration.
 */
export function onBound(
  leading: LeaderJoinState,
  from: NodeId,
  ticket: number,
  address: string,
  context: JoinContext,
  out: JoinOutbox,
): LeaderJoinState {
  const known = find(leading, from, ticket);
  if (known === undefined || known.address !== null || !includes(context.active, from, ticket))
    return leading;
  return updateBinding(leading, known, address, null, context, out);
}

/**
 * Handles `join-not-bound`, with which a joining node reports that it will never become the member that the
 * leader has added for it. The leader then removes that member.
 */
export function onNotBound(
  leading: LeaderJoinState,
  from: NodeId,
  ticket: number,
  reason: BindingRefusal,
  context: JoinContext,
  out: JoinOutbox,
): LeaderJoinState {
  const known = find(leading, from, ticket);
  if (known === undefined || known.failure !== null || known.address !== null) return leading;
  if (!canBind(known, context)) return leading;
  return abandonBinding(leading, known, reason, context, out);
}

function abandonBinding(
  leading: LeaderJoinState,
  known: UnboundMember,
  reason: BindingRefusal | 'late',
  context: JoinContext,
  out: JoinOutbox,
): LeaderJoinState {
  const { node, ticket } = known;
  out.note({
    kind: 'join-given-up',
    cluster: context.cluster,
    node,
    ticket,
    found: BINDING_FAILURES[reason],
  });
  return updateBinding(leading, known, null, reason, context, out);
}

const BINDING_FAILURES: Readonly<Record<BindingRefusal | 'late', string>> = {
  elsewhere: 'the node belongs to a cluster as another member',
  expired: 'the reservation is over',
  late: 'no answer in time',
};

function updateBinding(
  leading: LeaderJoinState,
  known: UnboundMember,
  address: string | null,
  failure: UnboundMember['failure'],
  context: JoinContext,
  out: JoinOutbox,
): LeaderJoinState {
  const next: UnboundMember = {
    ...known,
    // A member that is past its deadline and stays, such as a voter, gets a new deadline.
    deadline: context.now < known.deadline ? known.deadline : context.now + context.settings.bindTimeout,
    retryAt: context.now + context.settings.retryInterval,
    address,
    failure,
  };
  bindMember(next, context, out);
  return { ...leading, unbound: leading.unbound.map((each) => (each === known ? next : each)) };
}

/**
 * Retries or times out the leader's attempts to bind new members, that is, to make their nodes persist the
 * cluster id and start Raft.
 */
export function checkBindingTimeouts(
  leading: LeaderJoinState,
  context: JoinContext,
  out: JoinOutbox,
): LeaderJoinState {
  let next = leading;
  for (const each of leading.unbound) {
    const late = each.failure === null && each.address === null && context.now >= each.deadline;
    const mayStay = !canBind(each, context);
    if (late && !mayStay) next = abandonBinding(next, each, 'late', context, out);
    else if (late || context.now >= each.retryAt) {
      next = updateBinding(next, each, each.address, mayStay ? null : each.failure, context, out);
    }
  }
  return next;
}
