import { program, simulate } from 'lockstep';
import { expect, it } from 'vitest';

it('does not grant the lock while the ledger cannot be reached', async () => {
  await simulate(42, async (world) => {
    await world.start('ledger', program('./ledger.ts'));
    await world.start('server', program('./server.ts'));
    const acquire = async (client: string): Promise<unknown> => {
      const url = 'http://server:8080/acquire';
      return (await world.fetch(url, { method: 'POST', body: client })).json();
    };
    await world.sleep('2s');
    await world.partition('server', 'ledger');
    expect(await acquire('ann')).toBeNull();
    await world.heal();
    expect(await acquire('bob')).toMatchObject({ client: 'bob' });
  });
});
