import { expect, it } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { canResume, newTicket } from './tickets.ts';

it('resumes a session only with a valid ticket of the same version, until it expires', () =>
  simulate(1, async (world) => {
    const keys = Buffer.alloc(48);
    const ticket = newTicket(keys, 'TLSv1.3', 2);
    await world.sleep(1999);
    expect([ticket, 'other', btoa('null')].map((each) => canResume(each, keys, 'TLSv1.3'))).toEqual([
      true,
      false,
      false,
    ]);
    expect(canResume(ticket, keys, 'TLSv1.2')).toBe(false);
    await world.sleep(1);
    expect(canResume(ticket, keys, 'TLSv1.3')).toBe(false);
  }));
