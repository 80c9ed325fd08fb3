import { expect, it } from 'vitest';
import { effectsOf } from './trace-fields.ts';
import { deliver, send, timer, traceOf } from '../testing/trace-events.ts';
import type { Draft } from '../testing/trace-events.ts';
import { EventCauses } from './event-causes.ts';

const sends = (message: unknown = 'ping', fate = 'sent'): Draft => timer('a', send('b', fate, message));
const request = (body: unknown = 'ping'): Draft => ({ e: 'request', from: 'a', node: 'b', body });
const pings = (length: number): Draft[] => Array.from({ length }, () => sends());
const [FIRST, SECOND, OBJECT] = [deliver('a', 'b', 0), deliver('a', 'b', 1), { kind: 'put' }];

it.each<[string, Draft[], Draft[], (number | null)[]]>([
  ['each transmission once, before a duplicate', pings(2), [request(), request(), request()], [1, 0, 1]],
  ['no lost or different message', [sends('ping', 'lost'), sends('other')], [request()], [null]],
  [
    'identity before content',
    [sends(OBJECT), sends({ ...OBJECT })],
    [request(OBJECT), request({ ...OBJECT })],
    [0, 1],
  ],
  ['duplicates of the last 8 messages', pings(9), [SECOND, FIRST, FIRST, SECOND], [1, 0, null, 1]],
  ['the last 2,000 messages in flight', pings(2001), [FIRST, SECOND], [null, 1]],
  [
    'timers and saves',
    [timer('a', { timer: 'tick' }), timer('a', { save: 1 }), timer('a', { timer: 'other' }, { note: 'x' })],
    [timer('a'), timer('b'), { e: 'durable', node: 'a' }],
    [0, null, 1],
  ],
])('matches %s', (_, earlier, later, expected) => {
  const causes = new EventCauses();
  const found = traceOf([...earlier, ...later]).map((event) => causes.of(event, effectsOf(event)));
  expect(found.slice(earlier.length)).toEqual(expected);
});
