import type { Socket } from '../../node/net/socket.ts';
import { acceptPlainOrTls } from '../../node/tls/provided-server.ts';
import { program } from '../../runtime/current.ts';
import { runRealWork } from '../../runtime/real-work.ts';
import { decode } from './mail-message.ts';
import type { Envelope } from './mail-message.ts';
import type { Mailbox } from './mailbox.ts';
import { SmtpSession } from './smtp-session.ts';

/** Serves one SMTP connection. With `implicitTls`, the client begins with a TLS handshake, as on port 465. `offersAuth` is whether the server asks for credentials over TLS. */
export function serveSmtp(
  socket: Socket,
  mailbox: Mailbox,
  { implicitTls, offersAuth }: { readonly implicitTls: boolean; readonly offersAuth: boolean },
): void {
  const { kernel, name, termination } = program();
  const session = new SmtpSession(name, implicitTls, offersAuth);
  /** The socket, or the TLS socket above it. */
  let stream = socket.on('error', () => {});
  /** Whether a message is being delivered. Pipelined commands wait for its reply. */
  let isDelivering = false;

  const send = (text: string): void => {
    if (stream.writable) stream.write(`${text}\r\n`);
  };
  const receive = (data: Buffer): void => {
    session.receive(data);
    proceed();
  };
  const startTls = (then?: () => void): void => {
    socket.off('data', receive);
    acceptPlainOrTls(socket, (secure) => {
      stream = secure.on('data', receive);
      then?.();
    });
  };
  const deliver = async (envelope: Envelope): Promise<void> => {
    isDelivering = true;
    const message = await runRealWork(() => decode(envelope, Math.floor(kernel.milliseconds)));
    const { reply, after } = mailbox.deliver(message);
    kernel.after(after, () => {
      if (socket.destroyed) return;
      if (reply === null) {
        socket.resetAndDestroy();
        return;
      }
      send(reply);
      isDelivering = false;
      proceed();
    });
  };
  const proceed = (): void => {
    while (!isDelivering) {
      const action = session.next();
      if (action === null) return;
      if (action.kind === 'message') {
        deliver(action.envelope).catch((error: Error) => termination.failRun(error));
        return;
      }
      send(action.text);
      if (action.then === 'tls') startTls();
      if (action.then === 'close') stream.end();
    }
  };

  const greet = (): void => send(`220 ${name} ESMTP`);
  if (implicitTls) startTls(greet);
  else {
    socket.on('data', receive);
    greet();
  }
}
