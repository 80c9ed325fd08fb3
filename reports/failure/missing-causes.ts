import { isDeepStrictEqual } from 'node:util';
import type { TraceEvent } from '../../sim/index.ts';
import { effectsOf, isLost, nodeOf, senderOf } from './trace-fields.ts';

/** The number of sent messages that are remembered for each pair of nodes. Older ones hardly ever arrive. */
const MAX_SENT_MESSAGES = 2_000;

/** Adds the field `cause` to the events of a trace that lacks it, such as one of real controllers. */
export function* withCauses(events: Iterable<TraceEvent>): Generator<TraceEvent> {
  const sent = new Map<string, { readonly n: number; readonly t: number; readonly message: unknown }[]>();
  /** The event that has last begun each timer, save or pause of each node. */
  const begun = new Map<string, number>();
  for (const event of events) {
    const { n, t, e, sentAt, timer = '', message = event['body'] } = event;
    const node = nodeOf(event);
    const inferred = (): number | undefined =>
      e === 'deliver' || e === 'request'
        ? sent
            .get(`${senderOf(event)} ${node}`)
            ?.findLast((each) => each.t === (sentAt ?? each.t) && isDeepStrictEqual(each.message, message))?.n
        : begun.get(`${node} ${e} ${String(timer)}`);
    const cause = event['cause'] ?? inferred();
    yield cause === undefined ? event : { ...event, cause };
    if (e === 'resume' || e === 'start') begun.delete(`${node} resume `);
    for (const effect of effectsOf(event)) {
      if ('timer' in effect) begun.set(`${node} timer ${String(effect['timer'])}`, n);
      if ('save' in effect || 'where' in effect)
        begun.set(`${node} ${'save' in effect ? 'durable' : 'resume'} `, n);
      if (!('send' in effect) || isLost(effect)) continue;
      const link = `${node} ${String(effect['send'])}`;
      const earlier = sent.get(link) ?? [];
      if (earlier.push({ n, t, message: effect['message'] }) > MAX_SENT_MESSAGES) earlier.shift();
      sent.set(link, earlier);
    }
  }
}
