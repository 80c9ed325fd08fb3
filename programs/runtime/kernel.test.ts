import { expect, it } from 'vitest';
import { simulate } from '../script/simulate.ts';
import { program } from './program.ts';

it('charges little virtual time for clock reads, and still ends a busy wait', () =>
  simulate(1, async (world) => {
    await world.start('app', program('../testing/clock-reader.ts'));
    expect(await world.call('app', 'loop', 4000)).toBe(0);
    expect(await world.call('app', 'loop', 33_000)).toBeLessThan(30);
    expect(await world.call('app', 'busyWait', 200)).toBe(0);
  }));
