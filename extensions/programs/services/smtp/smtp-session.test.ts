import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { SmtpSession } from './smtp-session.ts';
import type { SmtpAction } from './smtp-session.ts';

function actionsFor(bytes: Buffer, chunkSize = bytes.length): readonly SmtpAction[] {
  const session = new SmtpSession('mail', true);
  const actions: SmtpAction[] = [];
  for (let at = 0; at < bytes.length; at += chunkSize) {
    session.receive(bytes.subarray(at, at + chunkSize));
    for (let action = session.next(); action !== null; action = session.next()) actions.push(action);
  }
  return actions;
}

it('rejects commands that are out of order or malformed', () => {
  const lines = [
    'DATA',
    'RCPT TO:<a>',
    'MAIL FROM:a',
    'MAIL FROM:<>',
    'MAIL FROM:<b>',
    'RCPT TO:<>',
    'RSET',
    'AUTH X',
    'WHAT',
    '',
  ];
  const codes = actionsFor(Buffer.from(lines.join('\r\n'))).map(
    (action) => action.kind === 'reply' && action.text.slice(0, 3),
  );
  expect(codes).toEqual(['503', '503', '501', '250', '503', '501', '250', '504', '502']);
});

it.each([
  [['AUTH LOGIN', 'YW5u', 'c2VjcmV0', 'AUTH PLAIN ='], '334 334 235 503'],
  [['AUTH LOGIN YW5u', '*', 'AUTH PLAIN', 'not base64', 'AUTH PLAIN ='], '334 501 334 501 235'],
  [['MAIL FROM:<a>', 'AUTH PLAIN =', 'VRFY ann'], '250 503 252'],
])('follows RFC 4954 for %j', (lines, codes) => {
  const actions = actionsFor(Buffer.from(`${lines.join('\r\n')}\r\n`));
  expect(actions.map((action) => action.kind === 'reply' && action.text.slice(0, 3)).join(' ')).toBe(codes);
});

it('receives any message unchanged, in chunks of any size', async () => {
  const line = fc.string({ unit: fc.constantFrom('.', 'a', 'ü', ' ', '\n') });
  await fc.assert(
    fc.property(fc.array(line), fc.integer({ min: 1, max: 40 }), (lines, chunkSize) => {
      const stuffed = lines.map((each) => `${each.replace(/^\./, '..')}\r\n`).join('');
      const bytes = Buffer.from(`MAIL FROM:<a>\r\nRCPT TO:<ü>\r\nDATA\r\n${stuffed}.\r\n`);
      const data = Buffer.from(lines.map((each) => `${each}\r\n`).join(''));
      expect(actionsFor(bytes, chunkSize).at(-1)).toEqual({
        kind: 'message',
        envelope: { from: 'a', to: ['ü'], data },
      });
    }),
    { seed: 1 },
  );
});

it('responds to any input with well-formed replies, whatever its chunks', async () => {
  const words = [
    'EHLO',
    'MAIL FROM:<a>',
    'RCPT TO:<b>',
    'DATA',
    '.',
    'AUTH LOGIN',
    'AUTH PLAIN x',
    'RSET',
    'STARTTLS',
  ];
  await fc.assert(
    fc.property(
      fc.array(fc.oneof(fc.constantFrom(...words), fc.string({ unit: 'binary-ascii' }))),
      (lines) => {
        const bytes = Buffer.from(lines.join('\r\n'));
        const actions = actionsFor(bytes);
        expect(actionsFor(bytes, 3)).toEqual(actions);
        const replies = actions.flatMap((action) =>
          action.kind === 'reply' ? action.text.split('\r\n') : [],
        );
        expect(replies.filter((text) => !/^\d{3}[ -]/.test(text))).toEqual([]);
      },
    ),
    { seed: 1 },
  );
});

const FEATURES = '250-mail\r\n250-PIPELINING\r\n250-8BITMIME\r\n250-SMTPUTF8\r\n250-ENHANCEDSTATUSCODES\r\n';

it('offers AUTH after STARTTLS, and forgets what preceded it', () => {
  const session = new SmtpSession('mail', false);
  const dialogue = [
    ['', '502'],
    [' helo a', '250 mail'],
    ['EHLO a', `${FEATURES}250 STARTTLS`],
    ['AUTH XPLAIN', '504'],
    ['AUTH PLAINS', '504'],
    ['auth  login', `334 ${btoa('Username:')}`],
    ['YW5u', `334 ${btoa('Password:')}`],
    ['YQ==', '235'],
    ['MAIL MAIL FROM:<a>', '501'],
    ['MAIL  FROM: <a>', '250'],
    ['RCPT RCPT TO:<a>', '501'],
    ['STARTTLS now', '501'],
    ['STARTTLS \r\nNOOP', '220'],
    ['STARTTLS', '503'],
    ['AUTH PLAIN !', '501 5.5.2'],
    ['AUTH PLAIN *', '501 5.7.0'],
    ['AUTH PLAIN YQ==', '235'],
    ['EHLO a', `${FEATURES}250 AUTH PLAIN LOGIN XOAUTH2`],
    ['NOOP', '250'],
    ['VRFY a', '252'],
    ['QUIT', '221'],
  ] as const;
  const replies = dialogue.map(([line, { length }]) => {
    session.receive(Buffer.from(`${line}\r\n`));
    const action = session.next();
    return [line, action?.kind === 'reply' && action.text.slice(0, length)];
  });
  expect(replies).toEqual(dialogue);
});
