import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { connect } from '../../node/net/net.ts';
import { connect as connectSecurely } from '../../node/tls/tls.ts';
import { simulate } from '../../script/simulate.ts';
import { smtpService } from './smtp-service.ts';

it.each([
  [{ auth: 'yes' }, 'auth must be true or false'],
  [{ faults: 'error' }, 'faults must be a list'],
])('rejects the options %j', (options, message) => {
  expect(() => smtpService(options as object)).toThrow(message);
});

it.each([
  [{}, true],
  [{ auth: false }, false],
])('with the options %j offers AUTH over TLS: %s', async (options, isOffered) => {
  await simulate(1, async (world) => {
    await world.start('mail', smtpService({ ...options, host: 'mailer:80' }));
    const socket = connectSecurely(465, 'mail');
    socket.write('EHLO a\r\nQUIT\r\n');
    expect((await text(socket)).includes('AUTH')).toBe(isOffered);
  });
});

it('replies to pipelined commands only after a slow delivery, and lists the message at one route', () =>
  simulate(1, async (world) => {
    await world.start('mail', smtpService({ faults: [] }));
    await world.call('mail', 'fault', 'slowAnswer');
    const socket = connect(25, 'mail');
    socket.write('MAIL FROM:<a>\r\nRCPT TO:<b>\r\nDATA\r\n.\r\n');
    await world.sleep(100);
    socket.write('QUIT\r\nNOOP\r\n');
    expect((await text(socket)).match(/^\d+/gm)?.join(' ')).toBe('220 250 250 354 250 221');
    expect(await (await world.fetch('http://mail/messages')).json()).toMatchObject([
      { from: 'a', subject: '', text: '', html: '' },
    ]);
    expect((await world.fetch('http://mail/messages', { method: 'DELETE' })).status).toBe(404);
    expect((await world.fetch('http://mail/')).status).toBe(404);
  }));
