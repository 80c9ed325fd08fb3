import { dequal } from 'dequal';
import { FORWARD_TIMEOUT } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { Payload } from '../../cluster.ts';
import { receivedIn, sentIn } from '../../tracking/steps/step.ts';
import { firstFalse, isVague, timesOutAs } from './output-record.ts';
import type { ControllerStep, OutputRecord } from './output-record.ts';

type Of<K> = Extract<Payload, { readonly kind: K }>;

/** A request without a response. `at` is the true time of its arrival, and `now` the local one. */
interface OpenRequest {
  readonly node: number;
  readonly body: Payload;
  readonly at: Micros;
  readonly now: Micros;
  readonly cluster: number;
  readonly leader: number;
  /** The tag under which it was forwarded, and the first response to that. */
  readonly forwardedAs: number | undefined;
  relayed?: Payload;
}

/** For responses-are-true, compares each response of a controller with its request, and with what the leader has decided. */
export class ResponseCheck {
  private readonly record: OutputRecord;
  private readonly open = new Map<number, OpenRequest>();
  private readonly forwarded = new Map<number, OpenRequest>();

  constructor(record: OutputRecord) {
    this.record = record;
  }

  /** Records the input of a step, which is a request or a leader's response to a forwarded one. */
  onInput(step: ControllerStep): void {
    const { node, input, at, now, was } = step;
    const response = receivedIn(step, 'forward-response')?.response;
    if (response !== undefined) {
      const request = this.forwarded.get(response.tag);
      if (request?.node === node) request.relayed ??= response;
    } else if (input !== null) {
      const forwardedAs = sentIn(step, 'forward', -1)?.request.tag;
      const [{ cluster }, { leader }] = [was, was.raft];
      const request = { node, body: input, at, now, cluster, leader, forwardedAs };
      this.open.set(step.request, request);
      if (forwardedAs !== undefined) this.forwarded.set(forwardedAs, request);
    }
  }

  /** Returns the name of a field that the response to a request has wrong, or null. */
  wrongField(step: ControllerStep, id: number, response: Payload): string | null {
    const request = this.open.get(id);
    if (request === undefined) return 'request';
    this.open.delete(id);
    this.forwarded.delete(request.forwardedAs ?? -1);
    const { body } = request;
    if ('tag' in body && !('tag' in response && response.tag === body.tag)) return 'tag';
    if (request.forwardedAs !== undefined) return wrongAtFollower(step, request, response);
    if (response.kind === 'joined' && body.kind === 'join') return this.wrongOfJoin(request, body, response);
    if (response.kind === 'operated' && body.kind === 'operate')
      return this.wrongOfOperation(step, request, body, response);
    if (response.kind === 'connected')
      return firstFalse({ protocol: body.kind === 'connect' && response.tls === body.tls });
    if (response.kind === 'init-done') return firstFalse({ cluster: response.cluster === step.is.cluster });
    if (response.kind !== 'init-refused') return this.wrongAtLeader(step, response);
    const isInitialized = step.was.cluster !== 0;
    return firstFalse({
      code: isInitialized === (response.code === 'ALREADY_INITIALIZED'),
      reason: response.message !== '',
    });
  }

  /** Only a leader that steps down, or a node that has left the request's cluster, does not know the outcome of a write. */
  wrongAtLeader(step: ControllerStep, response: Payload): string | null {
    if (response.kind !== 'refused' || response.reason !== 'UNKNOWN_OUTCOME') return null;
    const { before, after, was } = step;
    const hasLeft = (receivedIn(step, 'forward')?.cluster ?? was.cluster) !== was.cluster;
    return hasLeft || (before.role.kind === 'leader' && after.role.kind !== 'leader') ? null : 'outcome';
  }

  /** The leader logs the end of each join, and so does a controller that gets no response from it. */
  private wrongOfJoin({ at }: OpenRequest, { node }: Of<'join'>, { outcome }: Of<'joined'>): string | null {
    const expected =
      outcome.kind === 'joined'
        ? [outcome.repeated ? 'repeated' : 'joined', '', '']
        : [outcome.refusal.code, outcome.refusal.found, outcome.refusal.remedy];
    const lines = this.record.outcomesSince(at).filter((line) => line.kind === 'join-ended');
    return firstFalse({
      index: outcome.kind !== 'joined' || this.record.configurations.has(outcome.index),
      outcome: lines.some(
        (line) => line.node === node && dequal([line.outcome, line.found, line.remedy], expected),
      ),
    });
  }

  private wrongOfOperation(
    step: ControllerStep,
    request: OpenRequest,
    { wish }: Of<'operate'>,
    { outcome }: Of<'operated'>,
  ): string | null {
    const logged = this.record
      .outcomesSince(request.at)
      .flatMap((line) => (line.kind === 'operator-wish' && dequal(line.wish, wish) ? [line.outcome] : []));
    // Several leaders may have reported a success.
    if (outcome.kind === 'done')
      return firstFalse({
        index: logged.some((each) => each.kind === 'done' && each.index === outcome.index),
        outcome: logged.some((each) => each.kind === 'done' && each.unchanged === outcome.unchanged),
      });
    const { code, found, remedy } = outcome.refusal;
    const { pending } = step.was.membership.operating.forwarding;
    const isLate =
      step.now - request.now >= step.is.fixed.settings.operate.timeout &&
      pending.some((each) => timesOutAs(code, each, step.now));
    // The refusal of a later leader leaves open what an earlier one has done.
    const isOvertaken =
      logged.some((each) => each.kind === 'refused' && each.refusal.found === found) &&
      this.hadEarlierLeader(step);
    return firstFalse({
      outcome:
        code === 'BUSY' ||
        logged.some((each) => dequal(each, outcome)) ||
        isLate ||
        (isVague(code) && isOvertaken),
      reason: found !== '' && remedy !== '',
    });
  }

  private hadEarlierLeader({ was, after }: ControllerStep): boolean {
    const { pending } = was.membership.operating.forwarding;
    return pending.some(
      ({ firstTerm, sentTerm }) => firstTerm >= 0 && firstTerm < Math.max(sentTerm, after.durable.term),
    );
  }
}

/**
 * A follower passes the leader's response on. It gives up only after its timeout, when it leaves the cluster, or for a
 * read whose leader it no longer follows.
 */
function wrongAtFollower(
  { now, is }: ControllerStep,
  request: OpenRequest,
  response: Payload,
): string | null {
  if (dequal({ ...response, tag: 0 }, { ...request.relayed, tag: 0 })) return null;
  if (request.body.kind === 'read' && response.kind === 'refused' && response.reason === 'NOT_LEADER')
    return is.raft.leader !== request.leader && (response.leader ?? -1) === is.raft.leader ? null : 'outcome';
  const mayGiveUp = now - request.now >= FORWARD_TIMEOUT || is.cluster !== request.cluster;
  const reason = request.body.kind === 'read' ? 'BUSY' : 'UNKNOWN_OUTCOME';
  return mayGiveUp && response.kind === 'refused' && response.reason === reason ? null : 'outcome';
}
