import { streams } from '../../../../sim/index.ts';
import { Server as Listener } from '../../node/net/net.ts';
import type { Socket } from '../../node/net/socket.ts';
import { program as current } from '../../runtime/current.ts';
import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import { createProgramProcess } from '../../runtime/program-process.ts';
import { expectKnown } from '../../runtime/program.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { serializeResponse } from '../content.ts';
import { Hosts } from '../../os/tcp/service-hosts.ts';
import type { Hosted } from '../../os/tcp/service-hosts.ts';
import { serve } from '../serve.ts';
import { REQUEST_FAULTS, ServiceFaults, expectServiceFault } from '../service-faults.ts';
import type { ServiceFault } from '../service-faults.ts';
import type { ReceivedRequest, ServiceOutcome } from '../service.ts';
import { loadMimeParser } from './mail-message.ts';
import type { SmtpState } from './mail-message.ts';
import { Mailbox } from './mailbox.ts';
import { serveSmtp } from './smtp-connection.ts';

/** Options of {@link smtpService}. */
export interface SmtpServiceOptions {
  /**
   * Host names in addition to the node name, each with an optional extra port: `'smtp.example.com'`,
   * `'mailer:2500'`.
   */
  readonly host?: string | readonly string[];
  /** The faults that seeds may inject. Default: `error`, `rateLimit`, `lostAnswer` and `slowAnswer`. */
  readonly faults?: readonly ServiceFault[];
  /**
   * Whether the server offers AUTH over TLS. A client with empty credentials fails if it does. Default: true, except on port
   * 1025, which development servers use.
   */
  readonly auth?: boolean;
}

const IMPLICIT_TLS_PORT = 465;
const DEVELOPMENT_PORT = 1025;
const PORTS = [25, IMPLICIT_TLS_PORT, 587, DEVELOPMENT_PORT, 2525];
const HTTP_PORT = 80;

/**
 * A mock SMTP server. Properties see the mail that it has accepted, and clients can read it at `http://NODE/messages?to=ADDRESS`.
 *
 * ```ts
 * nodes: { mail: smtpService(), shop: program('./shop.ts', { env: { SMTP_URL: 'smtp://mail:587' } }) },
 * properties: [always<SmtpState>('one receipt', (world) => (world.state('mail')?.messages.length ?? 0) <= 1)],
 * ```
 */
export function smtpService(options: SmtpServiceOptions = {}): ProgramProcess {
  expectKnown('smtpService', options, ['host', 'faults', 'auth']);
  const { host = [], faults = REQUEST_FAULTS, auth } = options;
  if (auth !== undefined && typeof auth !== 'boolean')
    throw new TypeError('smtpService: auth must be true or false');
  if (!Array.isArray(faults))
    throw new TypeError(`smtpService: faults must be a list of some of ${REQUEST_FAULTS.join(', ')}`);
  faults.forEach(expectServiceFault);
  const hosts = new Hosts([host].flat(), PORTS);
  /** The mailboxes, keyed by a world's node list and then by node name. */
  const worlds = new WeakMap<readonly string[], Map<string, Mailbox>>();
  const mailboxOf = ({ kernel, name }: RunningProgram): Mailbox => {
    const mailboxes = worlds.get(kernel.nodes) ?? new Map<string, Mailbox>();
    const mailbox =
      mailboxes.get(name) ??
      new Mailbox(
        new ServiceFaults(faults as readonly ServiceFault[], streams(kernel.incarnation).stream('faults')),
      );
    worlds.set(kernel.nodes, mailboxes.set(name, mailbox));
    return mailbox;
  };
  const start = (): unknown => {
    const program = current();
    const mailbox = mailboxOf(program);
    for (const port of hosts.ports)
      new Listener((socket: Socket) =>
        serveSmtp(socket, mailbox, {
          implicitTls: port === IMPLICIT_TLS_PORT,
          offersAuth: auth ?? port !== DEVELOPMENT_PORT,
        }),
      ).listen(port);
    if (!hosts.ports.has(HTTP_PORT)) serve([HTTP_PORT], (request) => listMessages(mailbox, request));
    const { messages } = mailbox;
    program.admin = {
      kind: 'smtp',
      state: () => ({ messages }),
      restore: (state) => void messages.splice(0, Infinity, ...(state as SmtpState).messages),
    };
    program.hasLoaded = true;
    return {
      fault(name: unknown): void {
        expectServiceFault(name);
        mailbox.faults.force(name);
      },
    };
  };
  const node: ProgramProcess & Hosted = {
    ...createProgramProcess(
      () => loadMimeParser().then(() => ({ digest: '', hasAssertions: false, start })),
      { file: '/smtp', args: [], env: {}, files: {} },
      (program) => ({ messages: mailboxOf(program).messages }),
      () => undefined,
    ),
    isAt: (name) => hosts.has(name),
  };
  return node;
}

function listMessages({ messages }: Mailbox, { method, target }: ReceivedRequest): ServiceOutcome {
  const [path, query] = target.split('?');
  if (method !== 'GET' || path !== '/messages')
    return {
      response: serializeResponse({ status: 404, body: 'The only route is GET /messages?to=ADDRESS.' }),
      after: 0,
    };
  const recipient = new URLSearchParams(query).get('to');
  const body = messages.filter(({ to }) => recipient === null || to.includes(recipient));
  return { response: serializeResponse({ body }), after: 0 };
}
