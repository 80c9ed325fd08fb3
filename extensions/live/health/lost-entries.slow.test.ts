import { cp, readFile, rename, writeFile } from 'node:fs/promises';
import * as fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { TestCluster } from '../../../core/raft/testing/test-cluster.ts';
import { ELECTION, HEARTBEAT } from '../../../core/raft/types/timers.ts';
import { recoverMember } from '../member/recover-member.ts';
import { LocalMembers, eventually } from '../member/testing/local-members.ts';
import { LostEntryDetector } from './lost-entries.ts';

it('delayed, duplicated and lost messages never prove that an intact follower has lost entries', async () => {
  const actions = fc.tuple(fc.constantFrom('write', 'beat', 'copy', 'copy', 'copy', 'copy'), fc.nat());
  let staleRejections = 0;
  await fc.assert(
    fc.property(fc.array(actions, { minLength: 150, maxLength: 150 }), (schedule) => {
      const detector = new LostEntryDetector();
      const cluster: TestCluster = new TestCluster({
        nodes: 2,
        options: { heartbeatInterval: 1_000 },
        watchInput(node, input) {
          if (input === 'starts' || input.kind !== 'receive' || input.message.kind !== 'append-response')
            return;
          const { from, message } = input;
          if (!message.success && message.index <= cluster.leader(node).progress[from].match)
            staleRejections += 1;
          expect(detector.recordResponse(from, message, cluster.state(node))).toBe(false);
        },
      });
      cluster.fire(0, ELECTION);
      cluster.deliverAll();
      for (const [action, pick] of schedule) {
        if (action === 'beat') cluster.fire(0, HEARTBEAT);
        else if (action === 'write' || cluster.flights.length === 0)
          cluster.request(0, { kind: 'open-session', tag: 0 });
        else cluster.receive(cluster.flights[pick % cluster.flights.length]);
      }
    }),
    { seed: 1, numRuns: 100 },
  );
  expect(staleRejections).toBeGreaterThan(100);
});

it('a member on an older copy of its folder halts, refuses to start, and returns as a new member', async () => {
  const local = await LocalMembers.named('a', 'b');
  const start = (name: string) => local.start(name, { learners: ['b'] });
  const a = await start('a');
  const catchUp = async () => {
    const b = await start('b');
    const words = await new Promise((resolve) => b.watch('all', resolve));
    // The read follows the acknowledgement on the same connection.
    await b.read('count');
    await b.stop();
    return words;
  };
  await catchUp();
  await cp(local.path('b'), local.path('older'), { recursive: true });
  await a.propose('kept');
  await catchUp();
  await cp(local.path('older'), local.path('b'), { recursive: true });

  const reason = /lacks writes that it has acknowledged.*another name/;
  await expect((await start('b')).stopped).rejects.toThrow(reason);
  await expect(start('b')).rejects.toThrow(reason);
  await rename(local.path('b'), local.path('aside'));
  expect(await catchUp()).toEqual(['kept']);
});

it('a copy of a running member halts once that member has acknowledged a further write', async () => {
  const local = await LocalMembers.named('a', 'b', 'spare');
  const { a: first, b: second, spare } = local.settings('a').members;
  const settings = { members: { a: first, b: second }, learners: ['b'] };
  const a = await local.start('a', settings);
  const before = await local.start('b', settings);
  await before.read('count');
  await before.stop();
  await cp(local.path('b'), local.path('copy'), { recursive: true });
  await (await local.start('b', settings)).read('count');

  const members = { a: first, b: spare };
  const copy = await local.start('b', { ...settings, members, folder: local.path('copy') });
  await a.propose('later');
  await expect(copy.stopped).rejects.toThrow('lacks writes that it has acknowledged');
});

/** Lets an only voter write two words, and then changes its state file. */
async function onlyVoter(change: (content: Buffer) => Buffer) {
  const local = await LocalMembers.named('a');
  const a = await local.start('a');
  await a.propose('first');
  await a.propose('last');
  await a.stop();
  const file = local.path('a/member.state');
  await writeFile(file, change(await readFile(file)));
  return local;
}

it('an only voter logs a torn record, and serves again by itself', async () => {
  const local = await onlyVoter((content) => content.subarray(0, content.lastIndexOf('last')));
  expect(await (await local.start('a')).read('all')).toEqual(['first']);
  await eventually(() => {
    expect(local.lines).toContainEqual(
      expect.stringMatching(/^dropped the last \d+ bytes of .*member.state/),
    );
  });
});

it('a member without a log warns its process of a torn record', async () => {
  const local = await onlyVoter((content) => content.subarray(0, content.lastIndexOf('last')));
  const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => emitWarning.mockRestore());
  await local.start('a', { log: undefined });
  expect(emitWarning).toHaveBeenCalledWith(expect.stringContaining('dropped the last'));
});

it('an only voter with a damaged last record starts only after a recovery, which names the loss', async () => {
  const local = await onlyVoter((content) =>
    content.fill('m', content.lastIndexOf('last'), content.lastIndexOf('ast')),
  );
  await expect(local.start('a')).rejects.toThrow(/is damaged at byte.*recoverMember/);
  const recovered = await recoverMember(local.settings('a'), () => true);
  expect(recovered.text).toMatch(/damaged at byte \d+ of \d+: every write from there on is lost/);
  expect(await (await local.start('a')).read('all')).toEqual(['first']);
});
