import { cpSync, readFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { LongProcess } from '../testing/long-process.ts';
import { ControllerOperator } from './testing/controller-operator.ts';
import { Load } from './testing/load.ts';
import { MemberOperator } from './testing/member-operator.ts';
import type { Operator } from './testing/operator.ts';
import { EXTRA, NAMES, Site } from './testing/site.ts';

/*
 * Follows each procedure of docs/real-machines/repair.md, docs/real-machines/raft.md and docs/real-machines/live.md with real processes, while clients write. The
 * tests of one cluster run in order, and each leaves three voters that have every write that the manual promises.
 */

interface Cluster {
  readonly name: string;
  readonly role: Site['role'];
  readonly grows: boolean;
  readonly operatorOf: (site: Site) => Operator;
}

const CLUSTERS: readonly Cluster[] = [
  {
    name: 'members that began as one',
    role: 'member',
    grows: true,
    operatorOf: (site) => new MemberOperator(site, ['a']),
  },
  {
    name: 'members that began as three',
    role: 'member',
    grows: false,
    operatorOf: (site) => new MemberOperator(site, NAMES),
  },
  ...(['ctl init', 'bootstrapExpect: 1', 'bootstrapExpect: 3'] as const).map((beginning): Cluster => ({
    name: `controllers with ${beginning}`,
    role: 'controller',
    grows: beginning !== 'bootstrapExpect: 3',
    operatorOf: (site) => new ControllerOperator(site, beginning),
  })),
];

const HOOK_MS = 300_000;

let site: Site;
let operator: Operator;
let load: Load;

const othersOf = (name: string) => NAMES.filter((each) => each !== name);

/** Waits until each of the members lists exactly them as voters, and all as connected. */
async function untilVoters(names: readonly string[]) {
  for (const name of names)
    await site.until(`${name} to list the voters ${names.join()}`, async () => {
      const voters = (await site.members(name))?.filter(({ isVoter }) => isVoter) ?? [];
      const ids = voters.map(({ id }) => id).toSorted();
      return (
        ids.join() === names.toSorted().join() && voters.every(({ isConnected }) => isConnected !== false)
      );
    });
}

async function replace(name: string, via: string) {
  await operator.prepareReplacement(name, via);
  await site.stop(name);
  site.moveAside(name);
  await operator.join(name, via);
  await untilVoters(NAMES);
}

/** Returns the writes so far, once a member has applied them all. */
async function checkpointAt(name: string) {
  const checkpoint = load.checkpoint();
  const applied = async (each: string) =>
    Number(/^lockstep_raft_applied_index (\d+)/m.exec((await site.send(each, 'GET /metrics')) ?? '')?.[1]);
  const index = Math.max(...(await Promise.all(site.running.map(applied))));
  await site.until(`${name} to apply entry ${index}`, async () => (await applied(name)) >= index);
  return checkpoint;
}

/** Declines a recovery on each of the stopped members, and returns the one with the highest term and entry. */
async function newestOf(names: readonly string[]) {
  const plans = [];
  for (const name of names) {
    const [, term, entry] = /term (\d+), entry (\d+)/.exec(await operator.recover(name, 'recover')) ?? [];
    expect(entry).toBeDefined();
    plans.push({ name, term: Number(term), entry: Number(entry) });
  }
  return plans.reduce((a, b) => (b.term > a.term || (b.term === a.term && b.entry > a.entry) ? b : a)).name;
}

/** Starts a recovered member, and then the others with empty data directories. Returns their old directories. */
async function continueAfterRecovery(recovered: string) {
  await operator.start(recovered);
  const old = new Map<string, string>();
  for (const name of othersOf(recovered)) {
    await site.stop(name);
    old.set(name, site.moveAside(name));
    await operator.join(name, recovered);
  }
  await untilVoters(NAMES);
  await load.writeThrough(...NAMES);
  return old;
}

/** Returns the id that a running member has logged for its cluster. */
const clusterOf = (name: string) => /the id of this cluster is (\d+)/.exec(site.output(name))?.[1] ?? '';

/** Stops a member, and leaves its directory on a forgotten machine. Returns a function that boots that machine. */
async function forget(name: string) {
  await site.stop(name);
  const boot = site.leaveBehind(name, operator.commandOf(name));
  site.changeAddress(name);
  return boot;
}

/** Waits until a forgotten machine has logged a text. */
const untilLogged = (machine: LongProcess, text: string) =>
  site.until(`a forgotten machine to log '${text}'`, () => machine.output.includes(text));

/** Flips a bit in the middle of the last record of a stopped member's state file. */
function damage(name: string) {
  const path = site.path(name, operator.stateFiles[0]);
  const content = readFileSync(path);
  content.writeUInt8(content.readUInt8(content.length - 10) ^ 1, content.length - 10);
  writeFileSync(path, content);
}

/** Replaces files, and waits until each member has reloaded its certificates. */
async function reload(change: () => void) {
  const reloads = (name: string) => site.output(name).split('certificates were reloaded').length;
  const before = new Map(NAMES.map((name) => [name, reloads(name)]));
  change();
  await site.until('the reloads', () => [...before].every(([name, count]) => reloads(name) > count));
}

describe.each(CLUSTERS)('$name', ({ role, grows, operatorOf }) => {
  /** Whether a procedure has begun and not ended well, so that the following ones have no cluster. */
  let isBroken = false;

  beforeAll(async () => {
    site = await Site.create(role);
    operator = operatorOf(site);
    load = new Load(site);
    await operator.bootstrap();
    await load.writeThrough('a');
    if (grows) for (const name of othersOf('a')) await operator.join(name, 'a');
    await untilVoters(NAMES);
  }, HOOK_MS);

  beforeEach(({ skip }) => {
    skip(isBroken, 'an earlier procedure has failed');
    isBroken = true;
  });

  /** Ends a procedure: each member serves, and no write is lost. */
  async function outcome() {
    await untilVoters(NAMES);
    await load.writeThrough(...NAMES);
    const lost = { a: await load.lostAt('a'), c: await load.lostAt('c') };
    isBroken = lost.a.length + lost.c.length > 0;
    return lost;
  }
  const NOTHING_LOST = { a: [], c: [] };

  afterAll(async () => {
    await Promise.all([load.stop(), site.remove()]);
  }, HOOK_MS);

  it('replace the first member', async () => {
    await replace('a', 'b');
    expect(await outcome()).toEqual(NOTHING_LOST);
  });

  it('add a learner, promote it, make it the leader, demote it and remove it', async () => {
    await operator.join(EXTRA, 'b', 'learner');
    await load.writeThrough(EXTRA);
    await operator.operate('b', 'promote', EXTRA);
    await untilVoters([...NAMES, EXTRA]);
    await operator.operate('b', 'transfer-leadership', EXTRA);
    await operator.operate('b', 'demote', EXTRA);
    await untilVoters(NAMES);
    await operator.operate('b', 'remove', EXTRA);
    await site.stop(EXTRA);
    expect(await outcome()).toEqual(NOTHING_LOST);
  });

  it('start the intact members first, and then replace a damaged one', async () => {
    await site.stop(...NAMES);
    damage('b');
    await operator.start('b');
    expect(await site.lastWords('b')).toContain('is damaged at byte');
    for (const name of othersOf('b')) await operator.start(name);
    await replace('b', 'c');
    expect(await outcome()).toEqual(NOTHING_LOST);
  });

  it.runIf(grows)('replace a member that has started a second cluster', async () => {
    await site.stop(...NAMES);
    site.moveAside('a');
    const beforeSplit = load.checkpoint();
    await operator.bootstrap();
    await load.writeThrough('a');
    for (const name of othersOf('a')) await operator.start(name);
    expect(await site.lastWords('a')).toContain('holds a second cluster');
    load.returnTo(beforeSplit);
    await replace('a', 'b');
    expect(await outcome()).toEqual(NOTHING_LOST);
  });

  it('move a member, and its old machine halts when it boots', async () => {
    const bootOld = await forget('b');
    await operator.startMoved('b', []);
    await load.writeThrough('b');
    const old = bootOld();
    await untilLogged(old, 'lacks writes that it has acknowledged');
    await old.exited();
    expect(await outcome()).toEqual(NOTHING_LOST);
  });

  it('change all addresses', async () => {
    await site.stop(...NAMES);
    for (const name of NAMES) site.changeAddress(name);
    for (const name of NAMES) await operator.startMoved(name, othersOf(name));
    expect(await outcome()).toEqual(NOTHING_LOST);
  });

  it('rotate the CA', async () => {
    await site.issueCertificates(site.path('new'));
    const [old, renewed] = [site.path('ca.pem'), site.path('new/ca.pem')].map((path) =>
      readFileSync(path, 'utf8'),
    );
    await reload(() => writeFileSync(site.path('ca.pem'), `${old}${renewed}`));
    await reload(() =>
      cpSync(site.path('new'), site.folder, { recursive: true, filter: (path) => !path.endsWith('ca.pem') }),
    );
    site.readClientCertificate();
    await reload(() => cpSync(site.path('new/ca.pem'), site.path('ca.pem')));
    await site.stop('c');
    await operator.start('c');
    expect(await outcome()).toEqual(NOTHING_LOST);
  });

  it('recover from a lost quorum, and an old member that comes back stops', async () => {
    const atSurvivor = await checkpointAt('c');
    await site.kill('a', 'b');
    await site.stop('c');
    await operator.recover('c', 'recover', '--yes');
    load.returnTo(atSurvivor);
    await operator.start('c');
    await operator.start('b');
    expect(await site.lastWords('b')).toContain('has replaced');
    await site.stop('c');
    await continueAfterRecovery('c');
    expect(await outcome()).toEqual(NOTHING_LOST);
  });

  it('recover the wrong member, and then the one with the newest data', async () => {
    await site.stop('a');
    await load.writeThrough('b', 'c');
    await site.kill('b', 'c');
    const newest = await newestOf(NAMES);
    expect(newest).not.toBe('a');
    const beforeRecovery = load.checkpoint();
    await operator.recover('a', 'recover', '--yes');
    const old = await continueAfterRecovery('a');
    expect(await load.lostAt('a')).not.toEqual([]);

    const wrong = clusterOf('a');
    await site.stop(...NAMES);
    const bootWrong = await forget('a');
    site.moveAside(newest);
    renameSync(String(old.get(newest)), site.path(newest));
    await operator.recover(newest, 'recover', '--yes', '--replaces', wrong);
    load.returnTo(beforeRecovery);
    await continueAfterRecovery(newest);
    await untilLogged(bootWrong(), 'has replaced');
    expect(await outcome()).toEqual(NOTHING_LOST);
  });

  it('restore a backup, and then return to the state before that', async () => {
    const inBackup = await checkpointAt('b');
    await operator.operate('b', 'backup', site.path('monday.backup'));
    await load.writeThrough(...NAMES);
    const beforeRestore = await checkpointAt('a');
    await site.stop(...NAMES);
    await operator.recover('a', 'restore', site.path('monday.backup'), '--yes');
    load.returnTo(inBackup);
    await continueAfterRecovery('a');
    expect(await load.lostAt('b')).toEqual([]);

    const restored = clusterOf('a');
    await site.stop(...NAMES);
    const bootRestored = await forget('c');
    for (const file of operator.stateFiles) {
      const kept = readdirSync(site.path('a')).filter((each) => each.startsWith(`${file}.before-`));
      site.moveAside('a', file);
      cpSync(site.path('a', String(kept.toSorted().at(-1))), site.path('a', file), { recursive: true });
    }
    await operator.recover('a', 'recover', '--yes', '--replaces', restored);
    load.returnTo(beforeRestore);
    await continueAfterRecovery('a');
    await untilLogged(bootRestored(), 'has replaced');
    expect(await outcome()).toEqual(NOTHING_LOST);
  });

  it('restore a backup from before a recovery into an empty directory, and name the current cluster', async () => {
    const inBackup = await checkpointAt('a');
    await operator.operate('a', 'backup', site.path('tuesday.backup'));
    await site.stop(...NAMES);
    await operator.recover('a', 'recover', '--yes');
    await continueAfterRecovery('a');
    const current = clusterOf('a');
    await site.stop(...NAMES);
    site.moveAside('a');
    await operator.recover('a', 'restore', site.path('tuesday.backup'), '--yes', '--replaces', current);
    load.returnTo(inBackup);
    await operator.start('a');
    await operator.start('b');
    expect(await site.lastWords('b')).toContain('has replaced');
    await site.stop('a');
    await continueAfterRecovery('a');
    expect(await outcome()).toEqual(NOTHING_LOST);
  });

  it('recover a member of a working cluster, which serves only after the command in its refusal', async () => {
    const atRecovered = await checkpointAt('a');
    await site.stop('a');
    await operator.recover('a', 'recover', '--yes');
    await operator.start('a');
    await site.until('the refusal', () => site.output('a').includes('does not serve'));
    await load.writeThrough('b', 'c');
    expect(await load.lostAt('b')).toEqual([]);

    const [, ids = ''] = /replaces:? \[?'?([\d,]+)/.exec(site.output('a')) ?? [];
    await site.stop('a');
    await operator.recover('a', 'recover', '--yes', '--replaces', ids);
    await operator.start('a');
    for (const name of othersOf('a')) expect(await site.lastWords(name)).toContain('has replaced');
    await site.stop('a');
    load.returnTo(atRecovered);
    await continueAfterRecovery('a');
    expect(await outcome()).toEqual(NOTHING_LOST);
  });

  it('recover the intact member after two disks were reverted', async () => {
    await site.stop(...NAMES);
    for (const name of othersOf('a'))
      cpSync(site.path(name), site.path(`${name}.image`), { recursive: true });
    for (const name of NAMES) await operator.start(name);
    await load.writeThrough(...NAMES);
    const atIntact = await checkpointAt('a');
    // Members tell each other once a second what they have acknowledged.
    await sleep(2_500);
    await site.stop(...NAMES);
    for (const name of othersOf('a')) {
      site.moveAside(name);
      renameSync(site.path(`${name}.image`), site.path(name));
    }
    for (const name of NAMES) await operator.start(name);
    for (const name of othersOf('a')) expect(await site.lastWords(name)).toContain('lacks writes');
    await site.stop('a');
    await operator.recover('a', 'recover', '--yes');
    load.returnTo(atIntact);
    await continueAfterRecovery('a');
    expect(await outcome()).toEqual(NOTHING_LOST);
  });

  it('bootstrap a cluster again, and a forgotten member of the abandoned one is only refused', async () => {
    await site.stop(...NAMES);
    const bootAbandoned = await forget('c');
    for (const name of NAMES) site.moveAside(name);
    load.returnTo(new Set());
    await operator.bootstrap();
    await load.writeThrough('a');
    if (grows) for (const name of othersOf('a')) await operator.join(name, 'a');
    await untilVoters(NAMES);
    await untilLogged(bootAbandoned(), 'belongs to a second cluster');
    expect(await outcome()).toEqual(NOTHING_LOST);
  });
});
