import { text } from 'node:stream/consumers';
import { deepEqual, match } from 'node:assert/strict';
import nodemailer from 'nodemailer';
import { SMTPServer } from 'smtp-server';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    new SMTPServer({
      authOptional: true,
      hideSTARTTLS: true,
      onData(stream, { envelope }, done) {
        void text(stream).then((mail) => {
          const subject = /^Subject: (.*)$/m.exec(mail)?.[1];
          done(null, `${envelope.rcptTo.map(({ address }) => address).join(' ')} ${subject}`);
        });
      },
    }).listen(25);
  },
  async runClient() {
    const transport = nodemailer.createTransport({ host: 'server', port: 25 });
    const mail = {
      from: 'shop@example.org',
      to: ['ann@example.org', 'bob@example.org'],
      subject: 'Your lamp',
    };
    const { accepted, response } = await transport.sendMail({ ...mail, text: 'It is on its way.' });
    deepEqual(accepted, mail.to);
    match(response, /^250 .*ann@example\.org bob@example\.org Your lamp$/);
    transport.close();
  },
});
