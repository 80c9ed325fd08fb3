import { expect, it } from 'vitest';
import { deliver, send, timer, traceOf } from '../testing/trace-events.ts';
import { DuplicateDetector } from './duplicates.ts';

it.each(['ping', null, { kind: 'ping' }])(
  'matches each delivery of %j with its own transmission',
  (message) => {
    const to = (node: string, fate = 'sent') => send(node, fate, message);
    const deliveries = [
      deliver('a', 'b', 0),
      deliver('a', 'c', 0),
      deliver('c', 'b', 0),
      deliver('a', 'b', 2),
    ];
    const events = traceOf([
      timer('a', to('b'), to('c'), to('b', 'lost')),
      { ...timer('c', to('b')), t: 0 },
      timer('a', to('b')),
      ...deliveries.flatMap((each) => [each, each]).map((each) => ({ ...each, message })),
      { e: 'request', from: 'a', node: 'c', body: message },
      { e: 'drop', from: 'a', node: 'c', message },
    ]);
    const detector = new DuplicateDetector();
    expect(events.map((event) => detector.firstCopyOf(event) ?? '-').join('')).toBe('----3-5-7-95-');
  },
);
