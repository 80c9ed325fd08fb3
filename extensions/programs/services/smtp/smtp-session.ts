import type { Envelope } from './mail-message.ts';

/** What the server does next on a connection. */
export type SmtpAction =
  | { readonly kind: 'reply'; readonly text: string; readonly then?: 'close' | 'tls' }
  /** A complete mail message to deliver. The client waits for the server's reply to it. */
  | { readonly kind: 'message'; readonly envelope: Envelope };

const reply = (text: string): SmtpAction => ({ kind: 'reply', text });
const OK = reply('250 2.0.0 OK');
const EXTENSIONS = ['PIPELINING', '8BITMIME', 'SMTPUTF8', 'ENHANCEDSTATUSCODES'];
const BASE64 = /^[A-Za-z\d+/]*={0,2}$/;
const AUTHENTICATED = '235 2.7.0 Authentication successful';

/** The server's side of one SMTP connection (RFC 5321), without I/O. All credentials and addresses are accepted. */
export class SmtpSession {
  private readonly host: string;
  private isSecure: boolean;
  /** Whether the reply to EHLO lists AUTH once the connection has TLS. The command is accepted in any case. */
  private readonly offersAuth: boolean;
  private isAuthenticated = false;
  /** The unprocessed input, decoded as Latin-1 so that each character is one byte. */
  private unread = '';
  /** The sender of the open mail transaction, which is empty for `<>`. While it is null, `to` is empty. */
  private from: string | null = null;
  private to: string[] = [];
  /** The lines of the message so far; null outside of DATA. */
  private data: string[] | null = null;
  /** The replies to the remaining lines of an AUTH exchange. */
  private authReplies: string[] = [];

  constructor(host: string, isSecure: boolean, offersAuth = true) {
    this.offersAuth = offersAuth;
    this.host = host;
    this.isSecure = isSecure;
  }

  receive(bytes: Buffer): void {
    this.unread += bytes.toString('latin1');
  }

  /** Returns the action for the next complete command or message, or null if more input is needed. */
  next(): SmtpAction | null {
    for (let end = this.unread.indexOf('\r\n'); end >= 0; end = this.unread.indexOf('\r\n')) {
      const line = this.unread.slice(0, end);
      this.unread = this.unread.slice(end + 2);
      if (this.data === null) return this.command(Buffer.from(line, 'latin1').toString());
      if (line === '.') return this.message(this.data);
      this.data.push(`${line.replace(/^\./, '')}\r\n`);
    }
    return null;
  }

  private message(lines: readonly string[]): SmtpAction {
    const envelope = { from: this.from ?? '', to: this.to, data: Buffer.from(lines.join(''), 'latin1') };
    this.reset();
    return { kind: 'message', envelope };
  }

  private reset(): void {
    this.from = null;
    this.to = [];
    this.data = null;
  }

  private command(line: string): SmtpAction {
    if (this.authReplies.length > 0) return this.continueAuth(line);
    const [verb = '', ...args] = line.trim().split(/ +/);
    switch (verb.toUpperCase()) {
      case 'HELO':
        this.reset();
        return reply(`250 ${this.host}`);
      case 'EHLO': {
        this.reset();
        const auth = this.offersAuth ? ['AUTH PLAIN LOGIN XOAUTH2'] : [];
        const lines = [this.host, ...EXTENSIONS, ...(this.isSecure ? auth : ['STARTTLS'])];
        return reply(lines.map((each, at) => `250${at < lines.length - 1 ? '-' : ' '}${each}`).join('\r\n'));
      }
      case 'STARTTLS':
        if (this.isSecure) return reply('503 5.5.1 TLS is already active');
        if (args.length > 0) return reply('501 5.5.4 STARTTLS takes no parameters');
        this.reset();
        this.isSecure = true;
        this.isAuthenticated = false;
        this.unread = '';
        return { kind: 'reply', text: '220 2.0.0 Ready to start TLS', then: 'tls' };
      case 'AUTH':
        return this.authenticate(args);
      case 'MAIL':
        if (this.from !== null) return reply('503 5.5.1 Nested MAIL command');
        this.from = /^MAIL +FROM: *<([^>]*)>/i.exec(line)?.[1] ?? null;
        return this.from === null ? reply('501 5.5.4 Syntax: MAIL FROM:<address>') : OK;
      case 'RCPT': {
        if (this.from === null) return reply('503 5.5.1 MAIL is needed first');
        const address = /^RCPT +TO: *<([^>]+)>/i.exec(line)?.[1];
        if (address === undefined) return reply('501 5.5.4 Syntax: RCPT TO:<address>');
        this.to.push(address);
        return OK;
      }
      case 'DATA':
        if (this.to.length === 0) return reply('503 5.5.1 RCPT is needed first');
        this.data = [];
        return reply('354 End data with <CR><LF>.<CR><LF>');
      case 'RSET':
        this.reset();
        return OK;
      case 'NOOP':
        return OK;
      case 'VRFY':
        return reply('252 2.0.0 Cannot verify the user, but will accept mail');
      case 'QUIT':
        return { kind: 'reply', text: '221 2.0.0 Bye', then: 'close' };
      default:
        return reply('502 5.5.2 Command not implemented');
    }
  }

  private authenticate([mechanism = '', initialResponse]: readonly string[]): SmtpAction {
    if (this.isAuthenticated) return reply('503 5.5.1 Already authenticated');
    if (this.from !== null) return reply('503 5.5.1 AUTH is not allowed during a mail transaction');
    if (!/^(?:PLAIN|LOGIN|XOAUTH2)$/i.test(mechanism)) return reply('504 5.5.4 Unknown mechanism');
    const prompts = mechanism.toUpperCase() === 'LOGIN' ? ['Username:', 'Password:'] : [''];
    this.authReplies = [...prompts.map((prompt) => `334 ${btoa(prompt)}`), AUTHENTICATED];
    if (initialResponse === undefined) return this.continueAuth('');
    // An initial response answers the first prompt, and `=` stands for an empty one.
    this.authReplies.shift();
    return this.continueAuth(initialResponse === '=' ? '' : initialResponse);
  }

  /** Handles a client's response during AUTH (RFC 4954). Any credentials are accepted. */
  private continueAuth(response: string): SmtpAction {
    if (!BASE64.test(response)) {
      this.authReplies = [];
      return reply(
        response === '*' ? '501 5.7.0 Authentication cancelled' : '501 5.5.2 The response is not Base64',
      );
    }
    const next = this.authReplies.shift() ?? AUTHENTICATED;
    this.isAuthenticated = next === AUTHENTICATED;
    return reply(next);
  }
}
