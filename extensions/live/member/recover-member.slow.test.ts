import { readFile, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { MachineTypes } from '../../../core/raft/index.ts';
import { Inquiry } from '../admission/inquiry.ts';
import { StateFile } from '../storage/state-file.ts';
import { StateFolder } from '../storage/state-folder.ts';
import { readIntactPart } from '../storage/state-format.ts';
import { memberState } from './member-state.ts';
import type { MemberDurable } from './member-types.ts';
import type { RaftError } from './raft-error.ts';
import { recoverMember, restoreMember } from './recover-member.ts';
import { LocalMembers, eventually } from './testing/local-members.ts';

const yes = (): boolean => true;
const saying = (text: RegExp): object => ({ message: expect.stringMatching(text) as string });

it('one of three members is recovered, and the other two neither disturb it nor continue the old cluster', async () => {
  const local = await LocalMembers.named('a', 'b', 'c');
  const old = await Promise.all([local.start('a'), local.start('b'), local.start('c')]);
  await old[1].propose('before');
  await old[1].backup(local.path('backup'));
  await old[0].backup(local.path('up to date'));
  await expect(recoverMember(local.settings('a'), yes)).rejects.toMatchObject(saying(/is in use/));
  await old[0].stop();
  await old[1].propose('lost');
  await Promise.all(old.map((member) => member.stop()));

  const before = await readFile(local.path('a/member.state'));
  expect(await recoverMember(local.settings('a'), () => false)).toBeNull();
  expect(await readFile(local.path('a/member.state'))).toEqual(before);
  const recovered = await recoverMember(local.settings('a'), yes);
  expect(recovered).toMatchObject({
    dropped: ['b', 'c'],
    text: expect.stringContaining('are lost') as string,
  });
  expect(await readFile(recovered?.kept ?? '')).toEqual(before);

  const a = await local.start('a');
  await a.read('all');
  // The other two have a majority of the old cluster, a later term and a longer log.
  const [b, c] = await Promise.all([local.start('b'), local.start('c')]);
  for (const { stopped } of [b, c])
    await expect(stopped).rejects.toMatchObject({
      code: 'HALTED',
      ...saying(/recovery of a .* Keep the folder/),
    });
  await a.propose('after');
  expect(await a.read('all')).toEqual(['before', 'after']);
  expect(a.voters).toEqual(['a']);
  await a.stop();
  await expect(local.start('b')).rejects.toMatchObject({ code: 'CANNOT_START', ...saying(/has replaced/) });

  // With empty data directories they join, and remember the new cluster's generation.
  for (const name of ['b', 'c']) await rename(local.path(name), local.path(`${name}.old`));
  const joined = await Promise.all([local.start('a'), local.start('b'), local.start('c')]);
  await eventually(() => {
    for (const { voters } of joined) expect(voters).toEqual(['a', 'b', 'c']);
  });
  await Promise.all(joined.map((member) => member.stop()));
  const [again] = await Promise.all([local.start('a'), local.start('b')]);
  await again.propose('again');
  expect(await again.read('all')).toEqual(['before', 'after', 'again']);

  // A backup from before the recovery replaces the recovered cluster, if the restore names it.
  await rm(local.path('c'), { recursive: true });
  const replaces = [recovered?.cluster ?? ''];
  expect(await restoreMember(local.settings('c'), local.path('backup'), yes, { replaces })).toMatchObject({
    kept: null,
  });
  const restored = await local.start('c');
  await expect(again.stopped).rejects.toMatchObject(saying(/recovery of c/));
  expect(await restored.read('all')).toEqual(['before']);
});

/** Returns a stopped cluster of two, whose members have each written their name. */
async function stoppedPair(): Promise<LocalMembers> {
  const local = await LocalMembers.named('a', 'b');
  const old = await Promise.all([local.start('a'), local.start('b')]);
  for (const member of old) await member.propose(member.name);
  await Promise.all(old.map((member) => member.stop()));
  return local;
}

/** Stops a cluster of two, and recovers `a` on a machine whose clock is an hour ahead. */
async function afterWrongRecovery() {
  const local = await stoppedPair();
  const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 3_600_000);
  const wrong = await recoverMember(local.settings('a'), yes).finally(() => clock.mockRestore());
  return { local, wrong: wrong?.cluster ?? '' };
}

it('two recoveries that have both served refuse each other and warn, whatever their clocks have said', async () => {
  const { local, wrong } = await afterWrongRecovery();
  await recoverMember(local.settings('b'), yes);
  for (const name of ['a', 'b']) {
    const alone = await local.start(name);
    await alone.propose(`only ${name}`);
    await alone.stop();
  }
  const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => emitWarning.mockRestore());
  const [, b] = await Promise.all([local.start('a', { log() {} }), local.start('b', { log() {} })]);
  const warning: unknown = expect.stringContaining(`a belongs to a second cluster (id ${wrong})`);
  await eventually(() => expect(emitWarning).toHaveBeenCalledWith(warning));
  expect(await b.read('all')).toEqual(['a', 'b', 'only b']);
});

/** Waits until the members have logged a refusal of this cluster, and returns the ids that it says to replace. */
async function refusalOf(local: LocalMembers, id: string): Promise<string[]> {
  const find = () => local.lines.find((line) => line.includes(`has reached the cluster ${id}`));
  await eventually(() => expect(find()).toBeDefined());
  return /replaces: \['(.*?)'\]/.exec(find() ?? '')?.slice(1) ?? [];
}

const REFUSED = { code: 'NO_LEADER', ...saying(/does not serve/) };

it('of two recoveries that meet before they serve, neither does until one names the other', async () => {
  const { local, wrong } = await afterWrongRecovery();
  const second = await recoverMember(local.settings('b'), yes);
  const [a, b] = await Promise.all([local.start('a'), local.start('b')]);
  const replaces = await refusalOf(local, wrong);
  await refusalOf(local, second?.cluster ?? '');
  for (const member of [a, b]) await expect(member.propose('refused')).rejects.toMatchObject(REFUSED);

  await b.stop();
  await recoverMember(local.settings('b'), yes, { replaces });
  expect(await (await local.start('b')).read('all')).toEqual(['a', 'b']);
  await expect(a.stopped).rejects.toMatchObject(saying(/has replaced/));
});

it('a restore halts nobody and does not serve, also after a restart, unless it names its working old cluster', async () => {
  const local = await LocalMembers.named('a', 'b', 'spare');
  const { spare: _, ...members } = local.settings('a').members;
  const startOld = () => Promise.all([local.start('a', { members }), local.start('b', { members })]);
  let old = await startOld();
  await old[0].backup(local.path('backup'));
  await restoreMember(local.settings('spare'), local.path('backup'), yes);
  const trial = await local.start('spare');
  const replaces = await refusalOf(local, '');
  await old[0].propose('still served');
  await Promise.all([trial, ...old].map((member) => member.stop()));

  const again = await local.start('spare');
  await expect(again.read('all')).rejects.toMatchObject(REFUSED);
  await again.stop();

  old = await startOld();
  await old[0].read('all');
  await recoverMember(local.settings('spare'), yes, { replaces });
  expect(await (await local.start('spare')).read('all')).toEqual([]);
  for (const { stopped } of old) await expect(stopped).rejects.toMatchObject(saying(/has replaced/));
});

it.each([false, true])(
  'a restore that has once seen a leader of its old cluster does not serve without it (restart: %s)',
  async (restarts) => {
    const local = await LocalMembers.named('a', 'spare');
    const { spare: _, ...members } = local.settings('a').members;
    const old = await local.start('a', { members });
    await old.backup(local.path('backup'));
    await restoreMember(local.settings('spare'), local.path('backup'), yes);
    // With these timeouts, the restore is not sure of that leader before it is gone.
    const raft = { heartbeatTimeout: '1s', electionTimeout: '1s' } as const;
    const record = vi.spyOn(Inquiry.prototype, 'record');
    onTestFinished(() => record.mockRestore());
    const trial = await local.start('spare', { raft });
    await eventually(() => expect(record.mock.calls.flat()).toContain('old-cluster-serves'));
    await old.stop();
    if (restarts) await trial.stop();
    const member = restarts ? await local.start('spare') : trial;
    await refusalOf(local, '');
    await expect(member.read('all')).rejects.toMatchObject(REFUSED);
  },
);

it('a recovery that meets a rival while it saves its election halts, and stays refused', async () => {
  const { local, wrong } = await afterWrongRecovery();
  const rival = await local.start('a');
  await rival.propose('only a');
  await rival.stop();
  await recoverMember(local.settings('b'), yes);
  const spy = vi.spyOn(StateFolder.prototype, 'save').mockImplementation(async function (
    this: StateFolder<MemberDurable<MachineTypes>>,
    image: MemberDurable<MachineTypes>,
  ) {
    // The first save of `b` is that of its election.
    spy.mockRestore();
    await local.start('a');
    await refusalOf(local, wrong);
    expect(image.raft.vote).toBeGreaterThanOrEqual(0);
    return this.save(image);
  });
  onTestFinished(() => spy.mockRestore());
  const b = await local.start('b');
  const write = b.propose('lost').catch(({ code }: RaftError) => code);
  await expect(b.stopped).rejects.toMatchObject({ code: 'HALTED', ...saying(/does not serve/) });
  expect(await write).toEqual(expect.any(String));
  await expect((await local.start('b')).propose('refused')).rejects.toMatchObject(REFUSED);
});

it('a recovery serves beside a member that has only just lost its leader', async () => {
  const local = await LocalMembers.named('a', 'b');
  const [a, b] = await Promise.all([local.start('a'), local.start('b')]);
  await a.propose('kept');
  await a.stop();
  await recoverMember(local.settings('a'), yes);
  expect(await (await local.start('a')).read('all')).toEqual(['kept']);
  await expect(b.stopped).rejects.toMatchObject(saying(/has replaced/));
});

it('a recovery stops a cluster that it names, also at later starts, although that has the later time', async () => {
  const { local, wrong } = await afterWrongRecovery();
  const right = await recoverMember(local.settings('b'), yes, { replaces: [wrong] });
  expect(right?.text).toContain(`The members of these clusters stop too: ${wrong}.`);
  const [a, b] = await Promise.all([local.start('a'), local.start('b')]);
  await expect(a.stopped).rejects.toMatchObject(saying(/recovery of b .* has replaced/));
  expect(local.lines).toContain(`the id of this cluster is ${right?.cluster}`);
  await b.stop();
  await expect(local.start('a')).rejects.toMatchObject(saying(/has replaced/));
});

/** Recovers a member as releases up to 0.3.0 do, which write no ids, and returns the path of the kept state file. */
async function recoverWithoutIds(local: LocalMembers, name: string): Promise<string> {
  const recovered = await recoverMember(local.settings(name), yes);
  const { file, changes } = memberState();
  const format = { path: local.path(`${name}/${file}`), owner: `spiffe://localhost/member/${name}`, changes };
  const { image, generation } = readIntactPart(await readFile(format.path), format);
  await StateFile.replace(format, image, { at: generation?.at ?? 0, by: name });
  return recovered?.kept ?? '';
}

it("a recovery by an earlier release stops the rest of a cluster that today's code has founded", async () => {
  const local = await stoppedPair();
  const kept = await recoverWithoutIds(local, 'a');
  const first = await local.start('a');
  await first.propose('after');
  await first.stop();
  // The first start has stored what that file says.
  await rm(kept);
  const [, b] = await Promise.all([local.start('a'), local.start('b')]);
  await expect(b.stopped).rejects.toMatchObject(saying(/recovery of a .* has replaced/));
});

it('a member that an earlier release has recovered starts although the kept state file is damaged', async () => {
  const local = await stoppedPair();
  await writeFile(await recoverWithoutIds(local, 'a'), 'damaged');
  expect(await (await local.start('a')).read('all')).toEqual(['a', 'b']);
});

it.each(['', 'a', '0', '12 34', '1,', '1e3'])('a recovery refuses %j as the id of a cluster', async (id) => {
  const local = await LocalMembers.named('a');
  await expect(recoverMember(local.settings('a'), yes, { replaces: [id] })).rejects.toMatchObject({
    code: 'CANNOT_START',
    ...saying(/is not the id of a cluster/),
  });
});

it('a backup never overwrites a file, and a restore accepts only a complete backup, even over a damaged state', async () => {
  const local = await LocalMembers.named('a');
  const settings = local.settings('a');
  await expect(recoverMember(settings, yes)).rejects.toMatchObject(saying(/holds no data of a cluster/));
  const a = await local.start('a');
  await a.propose('kept');
  await a.backup(local.path('backup'));
  const backup = await readFile(local.path('backup'));
  await a.propose('later');
  await expect(a.backup(local.path('backup'))).rejects.toMatchObject({ code: 'COMMAND_FAILED' });
  expect(await readFile(local.path('backup'))).toEqual(backup);
  await a.stop();

  await writeFile(local.path('half'), backup.subarray(0, -1));
  for (const [file, reason] of [
    ['half', /is incomplete or damaged/],
    ['a/member.state', /is not a backup/],
    ['none', /ENOENT/],
  ] as const)
    await expect(restoreMember(settings, local.path(file), yes)).rejects.toMatchObject(saying(reason));
  expect(await readdir(local.path('a'))).toEqual(['clock', 'member.state']);

  await writeFile(local.path('a/member.state'), 'damaged');
  const restored = await restoreMember(settings, local.path('backup'), yes);
  expect(await readFile(restored?.kept ?? '', 'utf8')).toBe('damaged');
  expect(await (await local.start('a')).read('all')).toEqual(['kept']);
});

it('a recovery can be undone although the clock is behind the recovery before it', async () => {
  const local = await LocalMembers.named('a');
  const settings = local.settings('a');
  const member = await local.start('a');
  await member.propose('word');
  await member.stop();
  await recoverMember(settings, yes);
  const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() - 60_000);
  onTestFinished(() => clock.mockRestore());
  const wrong = await recoverMember(settings, yes);
  await writeFile(local.path('a/member.state'), await readFile(wrong?.kept ?? ''));
  const undone = await recoverMember(settings, yes);
  expect(undone?.kept).not.toBe(wrong?.kept);
});
