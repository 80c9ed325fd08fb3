import { describe, expect, it, onTestFinished } from 'vitest';
import { Load } from '../../extensions/live/procedures/testing/load.ts';
import { MemberOperator } from '../../extensions/live/procedures/testing/member-operator.ts';
import { NAMES, Site } from '../../extensions/live/procedures/testing/site.ts';
import { inRepository } from '../../extensions/live/testing/repository.ts';

// The job `last-release` builds that release before it runs this file.
describe('members that the last release has founded', () => {
  const released = inRepository('build/last-release');

  /** Starts three members of the release, and clients that keep writing. */
  async function founded() {
    const site = await Site.create('member');
    const operator = new MemberOperator(site, NAMES);
    const load = new Load(site);
    onTestFinished(async () => void (await Promise.all([load.stop(), site.remove()])));
    operator.install(released, ...NAMES);
    await operator.bootstrap();
    await load.writeThrough(...NAMES);
    /** Restarts members one at a time with a release, or with today's code, and lets each lead. */
    const deploy = async (checkout: string | null, names = NAMES) => {
      for (const name of names) {
        await site.stop(name);
        operator.install(checkout, name);
        await operator.start(name);
        await operator.operate(name, 'transfer-leadership', name);
        await load.failThrough(name);
        await load.writeThrough(...site.running);
      }
    };
    /** Starts a member with an empty folder, and waits until it votes. */
    const replace = async (name: string) => {
      await site.stop(name);
      site.moveAside(name);
      await operator.join(name, 'a');
      const votes = async () => (await site.members(name))?.some(({ id, isVoter }) => id === name && isVoter);
      await site.until(`${name} to vote`, async () => (await votes()) === true);
    };
    /** Returns a member to the release, which refuses a folder that today's code has opened. */
    const rollBack = async (name: string) => {
      await site.stop(name);
      operator.install(released, name);
      await operator.start(name);
      expect(await site.lastWords(name)).toContain('run the version of Lockstep that wrote it');
      await replace(name);
    };
    return { site, operator, load, deploy, replace, rollBack };
  }

  it('lose no write in an upgrade and a rollback, during which each release adds a member of the other', async () => {
    const { operator, load, deploy, replace, rollBack } = await founded();
    operator.install(null, 'c');
    await replace('c');
    await deploy(null, ['a', 'b']);
    operator.install(released, 'c');
    await replace('c');
    await deploy(null, ['c']);
    for (const name of NAMES) await rollBack(name);
    await deploy(released);
    // Only the next version of the service would apply the writes that have failed.
    for (const name of NAMES) await operator.deploy(name, 1);
    expect(await load.lostAt('a')).toEqual([]);
  });

  it('let no command take effect that has failed just before a kill, while one voter has the old service', async () => {
    const { site, operator, load } = await founded();
    await load.failThrough('a');
    await site.kill(...NAMES);
    operator.install(null, 'a', 'b');
    // The upgraded members are a majority, and usually elect one of them.
    await Promise.all([operator.start('c'), operator.deploy('a', 1), operator.deploy('b', 1)]);
    await load.writeThrough('b');
    expect(await load.lostAt('b')).toEqual([]);
  });

  it("keep serving while a recovery by today's code asks them", async () => {
    const { site, operator, load } = await founded();
    await site.stop('a');
    operator.install(null, 'a');
    await operator.recover('a', 'recover', '--yes');
    await operator.start('a');
    await site.until('the refusal', () => site.output('a').includes('does not serve'));
    await load.writeThrough('b', 'c');
    expect(await load.lostAt('b')).toEqual([]);
  });

  it('halt the old machine of a moved member, which has missed their upgrade', async () => {
    const { site, operator, load, deploy } = await founded();
    await site.stop('a');
    const bootOld = site.leaveBehind('a', operator.commandOf('a'));
    site.changeAddress('a');
    await operator.start('a');
    await deploy(null);
    const old = bootOld();
    await site.until('the old machine to halt', () =>
      old.output.includes('lacks writes that it has acknowledged'),
    );
    await load.writeThrough(...NAMES);
    expect(await load.lostAt('a')).toEqual([]);
  });

  it.each([
    { by: "today's code", recovers: null, others: released },
    { by: 'that release', recovers: released, others: null },
  ])('are stopped by a recovery with $by, and join it with the other', async ({ recovers, others }) => {
    const { site, operator, load, deploy, replace } = await founded();
    await deploy(others, ['b', 'c']);
    await deploy(recovers, ['a']);
    const atLeader = load.checkpoint();
    await site.stop('a');
    const [, id = ''] = /the id of this cluster is ([\d,]+)/.exec(site.output('a')) ?? [];
    await operator.recover('a', 'recover', '--yes', '--replaces', id);
    await operator.start('a');
    for (const name of ['b', 'c']) expect(await site.lastWords(name)).toContain('has replaced');
    load.returnTo(atLeader);

    // The marker of that release keeps its effect in today's code, and that release refuses today's folders.
    operator.install(recovers, 'c');
    await operator.start('c');
    expect(await site.lastWords('c')).toContain(
      recovers === null ? 'has replaced' : 'run the version of Lockstep',
    );
    for (const name of ['b', 'c']) await replace(name);
    await deploy(null, ['a']);
    expect(await load.lostAt('b')).toEqual([]);
  });
});
