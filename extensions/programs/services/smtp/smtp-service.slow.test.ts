import { expect, it } from 'vitest';
import { defineSystem, always } from '../../../../sim/index.ts';
import { program } from '../../runtime/program.ts';
import { runSystem } from '../../runtime/run-system.ts';
import type { ScriptWorld } from '../../script/script-world.ts';
import { simulate } from '../../script/simulate.ts';
import type { SmtpState } from './mail-message.ts';
import { smtpService } from './smtp-service.ts';

const sender = program('./testing/sender.ts');
const RECEIPT = { to: 'ann@example.org', subject: 'Receipt', text: 'Thank you.' };

async function withMail(
  script: (world: ScriptWorld, state: () => SmtpState) => Promise<void>,
): Promise<void> {
  await simulate(1, async (world) => {
    await world.start('mail', smtpService({ host: 'smtp.example.com:2500', faults: [] }));
    await world.start('shop', sender);
    await script(world, () => world.state('mail') as SmtpState);
  });
}

it.each([
  'smtp://mail:1025?ignoreTLS=true',
  'smtp://user:secret@mail:587?requireTLS=true',
  'smtp://user:secret@mail:25?authMethod=LOGIN',
  'smtps://user:secret@smtp.example.com',
  'smtp://smtp.example.com:2500?pool=true',
])('accepts mail from nodemailer at %s', (url) =>
  withMail(async (world, state) => {
    expect(await world.call('shop', 'send', url, RECEIPT)).toBe('250 2.0.0 Queued as 1');
    expect(state().messages).toMatchObject([
      { from: 'shop@example.org', to: [RECEIPT.to], subject: 'Receipt' },
    ]);
  }),
);

it.each([true, false])(
  'accepts empty credentials on the port of development servers (ignoreTLS: %s)',
  (ignoreTLS) =>
    withMail(async (world) => {
      const transport = { host: 'mail', port: 1025, ignoreTLS, auth: { user: '', pass: '' } };
      expect(await world.call('shop', 'send', transport, RECEIPT)).toMatch(/^250/);
    }),
);

it('decodes a message, keeps it through a crash, and lists it over HTTP', () =>
  withMail(async (world, state) => {
    const html = `<a href="https://shop.example/confirm?token=${'x'.repeat(120)}">Bestätigen</a>`;
    const attachments = [{ filename: 'bill.pdf', content: '12345' }];
    const message = {
      to: 'ann@example.org',
      bcc: 'bob@example.org',
      subject: 'Grüße ✓',
      text: '.\n..x',
      html,
    };
    await world.call('shop', 'send', 'smtp://mail:25', { ...message, attachments });
    await world.restart('mail');
    const [mail] = state().messages;
    expect(mail).toMatchObject({
      to: ['ann@example.org', 'bob@example.org'],
      subject: message.subject,
      headers: { to: 'ann@example.org' },
      attachments: [{ filename: 'bill.pdf', contentType: 'application/pdf', size: 5 }],
    });
    expect(mail?.text.trim()).toEqual(message.text);
    expect(mail?.html.trim()).toEqual(html);
    const inbox = async (to: string): Promise<unknown> =>
      (await world.fetch(`http://mail/messages?to=${to}`)).json();
    expect(await inbox('bob@example.org')).toEqual([mail]);
    expect(await inbox('eve@example.org')).toEqual([]);
  }));

it.each([
  ['error', /451 4\.3\.0/, 0],
  ['rateLimit', /450 4\.7\.0/, 0],
  ['lostAnswer', /ECONNRESET/, 1],
  ['slowAnswer', /^250/, 1],
])('the mock SMTP server injects the fault %s into a delivery', (fault, outcome, delivered) =>
  withMail(async (world, state) => {
    await world.call('mail', 'fault', fault);
    expect(await world.call('shop', 'send', 'smtp://mail:25', RECEIPT)).toMatch(outcome);
    expect(state().messages).toHaveLength(delivered);
  }),
);

it('exposes mail to properties, in reproducible runs', async () => {
  const system = defineSystem({
    nodes: { mail: smtpService(), shop: sender },
    requests: { shop: [{ call: 'send', with: ['smtp://mail:587', RECEIPT] }] },
    faults: [],
    properties: [
      always<SmtpState>('at most two', (world) => (world.state('mail')?.messages.length ?? 0) <= 2),
    ],
  });
  const [first, second] = [await runSystem(system, 3), await runSystem(system, 3)];
  expect(first.violation?.property).toBe('at-most-two');
  expect(second.hash).toBe(first.hash);
});
