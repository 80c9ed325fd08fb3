import { expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { ServiceFaults } from '../service-faults.ts';
import { inService } from '../testing/in-service.ts';
import { decode } from './mail-message.ts';
import { Mailbox } from './mailbox.ts';

it.each([
  ['slowAnswer', '250 2.0.0 Queued as 1', 10, 'slowAnswer accepts'],
  ['lostAnswer', null, 30, 'lostAnswer accepts'],
  ['lateWebhook', '250 2.0.0 Queued as 1', 0, 'accepts'],
] as const)('with the fault %s replies %j after at most %i s', async (fault, reply, seconds, note) => {
  const message = await decode({ from: 'a', to: ['b', 'c'], data: Buffer.from('Subject: Tea\r\n\r\n') }, 0);
  await inService(({ random, notes }) => {
    const mailbox = new Mailbox(new ServiceFaults([], random));
    mailbox.faults.force(fault);
    expect(mailbox.deliver(message)).toEqual({ reply, after: seconds * SECOND });
    expect(notes[0]).toContain(`${note} the mail 'Tea' to b, c`);
  });
});
