import { expect, it } from 'vitest';
import { patched } from '../../testing/patch.ts';
import { configure, preparedDisk, voters, withEntries } from '../testing/builders.ts';
import { Bench, LEADING } from '../testing/checker-cases.ts';
import { CommittedMembers } from './committed-members.ts';
import { BLANK_DISK } from './testing/disks.ts';

it.each([{ 'membership.joining.cluster': 1 }, { 'membership.founding.decided.cluster': 1 }])(
  'follows the latest configuration of all states and of disks with %j',
  (cluster) => {
    const members = new Bench().checker(CommittedMembers);
    const isMember = () => members.isMember(1, 3, 4);
    expect(isMember()).toBe(false);
    members.recordState(1, LEADING);
    const raft = withEntries(preparedDisk(0), configure(1, voters(4)));
    for (const settled of [2, 0]) members.recordDisk(patched(BLANK_DISK, cluster, { raft, settled }));
    expect(isMember()).toBe(true);
    const replaced = patched(LEADING, {
      commit: 3,
      'configuration.index': 3,
      'configuration.members.2.incarnation': 9,
    });
    expect(members.recordState(1, replaced)).toMatchObject({
      added: replaced.configuration.members.slice(2),
      removed: voters(3).slice(2),
    });
    expect(members.recordState(1, LEADING)).toBeNull();
    expect(isMember()).toBe(false);
    expect(members.wasEverMember(1, 3, 4)).toBe(true);
  },
);
