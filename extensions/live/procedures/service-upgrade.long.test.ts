import { expect, it, onTestFinished } from 'vitest';
import { Load } from './testing/load.ts';
import { MemberOperator } from './testing/member-operator.ts';
import { NAMES, Site } from './testing/site.ts';

/* Follows "Upgrade your service" of docs/real-machines/raft.md with real processes, while clients write through all of them. */

it('two rolling deployments with new commands, and a refused rollback, lose no acknowledged write', async () => {
  const site = await Site.create('member');
  const operator = new MemberOperator(site, NAMES);
  const load = new Load(site);
  onTestFinished(async () => {
    await Promise.all([load.stop(), site.remove()]);
  });
  const isSuspended = async (name: string) =>
    (await site.send(name, 'GET /suspension'))?.includes('unknown format');
  await operator.bootstrap();
  await load.writeThrough(...NAMES);

  for (const version of [1, 2])
    for (const [at, name] of NAMES.entries()) {
      await operator.deploy(name, version);
      await load.writeThrough(name);
      await site.until(`${name} to apply commands`, async () => (await isSuspended(name)) === false);
      for (const older of NAMES.slice(at + 1))
        await site.until(`${older} to be suspended`, async () => (await isSuspended(older)) === true);
      // These are enough writes for a snapshot.
      for (let count = 0; count < 40; count += 1) await load.writeThrough(...NAMES);
    }

  await operator.deploy('b', 1);
  await site.until('b to refuse the stored commands', () =>
    site.output('b').includes('has succeeded before'),
  );
  await operator.deploy('b', 2);

  const lost: Record<string, readonly number[]> = {};
  for (const name of NAMES) {
    // The leader serves every read, so each member shows its own state only while it leads.
    await operator.operate(name, 'transfer-leadership', name);
    lost[name] = await load.lostAt(name);
  }
  expect(lost).toEqual({ a: [], b: [], c: [] });
});

it('a failed command takes no effect although all members are killed and upgraded right after it', async () => {
  const site = await Site.create('member');
  const operator = new MemberOperator(site, NAMES);
  const load = new Load(site);
  onTestFinished(async () => {
    await Promise.all([load.stop(), site.remove()]);
  });
  await operator.bootstrap();
  for (const [at, via] of NAMES.entries()) {
    await load.writeThrough(...NAMES);
    await load.failThrough(via);
    await site.kill(...NAMES);
    for (const name of NAMES) await operator.deploy(name, at + 1);
  }
  expect(await load.lostAt('a')).toEqual([]);
});
