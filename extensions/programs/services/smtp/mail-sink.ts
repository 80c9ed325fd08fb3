import type { Socket } from 'node:net';
import { SmtpSession } from './smtp-session.ts';

/** Accepts the mail of a real SMTP client, and discards it. It offers no TLS. */
export function discardMail(client: Socket): void {
  const session = new SmtpSession('mail', false);
  client.write('220 mail ESMTP\r\n');
  client.on('data', (bytes: Buffer) => {
    session.receive(bytes);
    for (let action = session.next(); action !== null; action = session.next()) {
      client.write(
        `${action.kind === 'reply' ? action.text.replace(/STARTTLS$/, 'HELP') : '250 2.0.0 OK'}\r\n`,
      );
      if (action.kind === 'reply' && action.then !== undefined) client.end();
    }
  });
}
