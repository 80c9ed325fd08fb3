import { expect, it } from 'vitest';
import { encodeStartupMessage } from './messages.ts';
import { Session } from './session.ts';
import { messages, wire } from './testing/wire-messages.ts';

it('splits requests into exchanges, and knows the last message of each response', () => {
  const exchanges = [
    ['PBDEH', '12TDC'],
    ['PBH', 'E'],
    ['BEH', ''],
    ['S', 'Z'],
    ['PBEH', '12G'],
    ['ddc', 'C'],
    ['CQ', '3G'],
    ['df', 'EZ'],
    ['X', ''],
  ];
  const session = new Session(1, {});
  session.receive(Buffer.concat([encodeStartupMessage({}), wire('P')]));
  expect(session.nextStartupPacket()?.kind).toBe('start');
  expect(session.nextStartupPacket()).toBeNull();
  expect(session.nextExchange()).toBeNull();
  expect(session.hasResponse).toBe(true);
  expect(session.isAbandoned).toBe(false);
  session.receive(wire(...exchanges.flatMap(([request]) => request.split('')).slice(1)));
  for (const [request, response] of exchanges) {
    expect(session.nextExchange()).toEqual(messages(...request));
    for (let length = 0; length <= response.length; length += 1) {
      session.backend = { messages: messages(...response.slice(0, length)) };
      expect(session.hasResponse, `${request} ${length}`).toBe(length === response.length);
    }
  }
});

it('takes a closed backend as a response, and finds the code of its error', () => {
  const session = new Session(1, {});
  session.expectReady();
  expect(session.rejectionCode).toBeNull();
  session.backend = { isClosed: true, messages: messages('R', 'ESFATAL\0C28000\0') };
  expect(session.hasResponse).toBe(true);
  expect(session.rejectionCode).toBe('28000');
});
