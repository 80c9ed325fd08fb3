import { expect, it } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { newTicket, resumedClient } from './tickets.ts';

it('resumes a session only with a valid ticket of the same version, until it expires', () =>
  simulate(1, async (world) => {
    const scope = {
      keys: Buffer.alloc(48),
      sessionIdContext: '',
      version: 'TLSv1.3',
      servername: null,
    } as const;
    const client = { certificates: ['leaf'], problem: null };
    const ticket = newTicket(scope, 2, client);
    await world.sleep(1999);
    expect([ticket, 'other', btoa('null')].map((each) => resumedClient(each, scope))).toEqual([
      client,
      null,
      null,
    ]);
    expect(resumedClient(ticket, { ...scope, version: 'TLSv1.2' })).toBeNull();
    await world.sleep(1);
    expect(resumedClient(ticket, scope)).toBeNull();
  }));
