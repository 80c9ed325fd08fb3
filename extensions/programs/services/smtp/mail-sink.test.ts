import { Socket } from 'node:net';
import { expect, it } from 'vitest';
import { discardMail } from './mail-sink.ts';

it('accepts a message without offering TLS, and ends the connection at QUIT', () => {
  const sent: string[] = [];
  const client = Object.assign(new Socket(), {
    write: (text: string) => sent.push(text),
    end: () => sent.push('end'),
  });
  discardMail(client);
  client.emit('data', Buffer.from('EHLO a\r\nMAIL FROM:<a>\r\nRCPT TO:<b>\r\nDATA\r\n.\r\nQUIT\r\n'));
  expect(sent.map((text) => text.slice(0, 3)).join(' ')).toBe('220 250 250 250 354 250 221 end');
  expect(sent[1]).toMatch(/\n250 HELP\r\n$/);
});
