import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { shorten } from '../../runtime/labels/short-text.ts';
import { REQUEST_FAULTS, trace } from '../service-faults.ts';
import type { ServiceFaults } from '../service-faults.ts';
import type { MailMessage } from './mail-message.ts';

/** The reply to a message, and its delay. */
export interface Receipt {
  /** The SMTP reply, or null to reset the connection instead. */
  readonly reply: string | null;
  readonly after: Micros;
}

/** The messages of one mock SMTP server throughout a run. A crash of its node loses none. */
export class Mailbox {
  readonly messages: MailMessage[] = [];
  readonly faults: ServiceFaults;

  constructor(faults: ServiceFaults) {
    this.faults = faults;
  }

  deliver(message: MailMessage): Receipt {
    const { random } = this.faults;
    const name = `the mail '${shorten(message.subject)}' to ${shorten(message.to.join(', '))}`;
    const fault = this.faults.next(REQUEST_FAULTS);
    if (fault === 'rateLimit' || fault === 'error') {
      const reply =
        fault === 'error' ? '451 4.3.0 Local error, try again later' : '450 4.7.0 Too many messages';
      trace(`rejects ${name}: ${reply}`, fault);
      return { reply, after: 0 };
    }
    const reply = `250 2.0.0 Queued as ${this.messages.push(message)}`;
    switch (fault) {
      case null:
        trace(`accepts ${name}`);
        return { reply, after: 0 };
      case 'slowAnswer':
        trace(`accepts ${name}, and delays its reply`, fault);
        return { reply, after: random.pick([100, 500]) * random.int(2, 20) * MILLISECOND };
      case 'lostAnswer':
        trace(`accepts ${name}, and resets the connection instead of replying`, fault);
        return { reply: null, after: random.pick([0, 30 * SECOND]) };
    }
  }
}
