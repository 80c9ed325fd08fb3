import type { IncomingMessage, ServerResponse } from 'node:http';
import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { Server } from '../node/http/http.ts';
import { ServiceFaults } from './service-faults.ts';
import type { ServiceFault } from './service-faults.ts';
import { inService } from './testing/in-service.ts';
import { Webhooks } from './webhooks.ts';

interface Case {
  /** The faults of the first webhooks. Two are sent, `a` and `b`. */
  readonly faults?: readonly ServiceFault[];
  readonly allowed?: readonly ServiceFault[];
  /** The receiver's first responses. */
  readonly responses?: readonly (number | 'silence' | 'close')[];
  readonly recoveryMs?: number;
}

it.each<[Case, string, string]>([
  [{ faults: ['lateWebhook'] }, 'a@30 b@30', 'lateWebhook delays the webhook a 7 by 30'],
  [{ faults: ['lateWebhook'], allowed: ['reorderedWebhook'] }, 'b@0 a@30', 'delays'],
  [{ faults: ['lateWebhook'], recoveryMs: 2500 }, 'a@3 b@3', 'delays'],
  [{ faults: ['repeatedWebhook'] }, 'a@0 a@3 b@3', 'repeatedWebhook will send the webhook a 7 a second time'],
  [{ faults: ['repeatedWebhook'], responses: [500], recoveryMs: 500 }, 'a@0 a@1 b@1', 'will retry'],
  [{ faults: ['reorderedWebhook'] }, 'b@0 a@0', 'reorderedWebhook holds back the webhook a 7'],
  [
    { faults: ['repeatedWebhook', 'reorderedWebhook'], allowed: ['reorderedWebhook'] },
    'a@0 a@3 b@10',
    'holds back the webhook "b"',
  ],
  [{ responses: [302, 500, 500, 500], recoveryMs: 500 }, 'a@0 a@1 a@3 a@7 a@11 b@11', 'the status was 302'],
  [{ responses: ['silence'] }, 'a@0 a@6 b@6', 'there was no response'],
  [{ responses: ['close'] }, 'a@0 a@1 b@1', 'other side closed'],
])(
  'with %j delivers at these seconds: %s',
  ({ faults = [], allowed = [], responses = [], recoveryMs = 40_000 }, expected, note) =>
    inService(async ({ world, random, notes, beginRecovery }) => {
      const arrivals: string[] = [];
      new Server(({ url = '' }: IncomingMessage, response: ServerResponse) => {
        const status = responses[arrivals.length] ?? 204;
        arrivals.push(`${url.slice(1)}@${Math.round(world.now / SECOND)}`);
        if (status === 'close') response.destroy();
        else if (status !== 'silence') response.writeHead(status, { location: '/other' }).end();
      }).listen(80);
      const serviceFaults = new ServiceFaults(allowed, random);
      for (const fault of faults) serviceFaults.force(fault);
      const webhooks = new Webhooks(serviceFaults, () => ({}));
      webhooks.add('http://localhost/a', { type: 'a', id: 7 });
      webhooks.add('http://localhost/b', 'b');
      await world.sleep(recoveryMs);
      beginRecovery();
      await world.sleep('20s');
      expect(arrivals.join(' ')).toBe(expected);
      expect(notes[0]).toContain(note);
    }),
);
