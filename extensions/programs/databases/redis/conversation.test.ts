import { expect, it } from 'vitest';
import { formatValue } from './command-action.ts';
import { Conversation } from './conversation.ts';

/** Each exchange has a command, the lines of the server's output, the completed commands, and whether a transaction is open. */
it.each<[string, ...[string, string, string, boolean?][]]>([
  ['a value that reads QUEUED', ['GET a', '$6 QUEUED', 'GET: QUEUED']],
  [
    'values that look like Pub/Sub messages',
    ['HGETALL a', '*2 $7 message $2 hi', 'HGETALL: [message, hi]'],
    ['MGET a', '*1 $9 subscribe', 'MGET: [subscribe]'],
  ],
  [
    'a discarded transaction',
    ['MULTI', '+OK', 'MULTI: OK'],
    ['GET a', '+QUEUED', '', true],
    ['GET', '-no', 'GET: the error "no"', true],
    ['DISCARD', '+OK', 'DISCARD: OK'],
    ['GET a', '$6 QUEUED', 'GET: QUEUED'],
  ],
  [
    'an aborted transaction',
    ['MULTI', '+OK', 'MULTI: OK'],
    ['GET a', '+QUEUED', '', true],
    ['EXEC', '*-1', 'EXEC: nothing'],
  ],
  [
    'pushed and unrequested values',
    ['GET a', '>1 +invalidate :1 :2', 'GET: 1'],
    ['SUBSCRIBE a', '>1 +subscribe >1 +message', 'SUBSCRIBE: [subscribe]'],
    ['MGET a', '*1 +message', 'MGET: [message]'],
  ],
  [
    'a subscriber',
    ['PUNSUBSCRIBE a b', '*1 +punsubscribe', 'PUNSUBSCRIBE: [punsubscribe]'],
    ['PING', '*1 +punsubscribe *1 +pmessage *1 +pong', 'PING: [pong]'],
    ['MGET a', '*1 +subscribed', 'MGET: [subscribed]'],
    ['MGET a', '*1 +resubscribe', 'MGET: [resubscribe]'],
  ],
])('matches commands with their replies for %s', (_name, ...exchanges) => {
  const conversation = new Conversation();
  for (const [request, lines, completed, isInTransaction = false] of exchanges) {
    conversation.fromClient(Buffer.from(`${request}\n`));
    const done = conversation.fromServer(Buffer.from(`${lines} `.replaceAll(' ', '\r\n')));
    expect(done.map(({ command, reply }) => `${command[0]}: ${formatValue(reply)}`).join()).toEqual(
      completed,
    );
    expect(conversation.isInTransaction).toEqual(isInTransaction);
  }
});
