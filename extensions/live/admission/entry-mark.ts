import { crc32 } from 'node:zlib';
import type { Entry, MachineTypes } from '../../../core/raft/index.ts';

/**
 * Returns a checksum that tells an entry from others with the same index and term. Raft has no such pairs, but members
 * whose disks were reverted elect a second leader for a term.
 *
 * A batch of a member's commands is left out, because it can be large, and a machine may have changed it. Its sequence
 * number begins at random instead.
 */
export function entryMark(entry: Entry<MachineTypes>): number {
  if (entry.kind !== 'command') return crc32(entry.kind);
  const { session, sequence, command } = entry;
  return crc32(JSON.stringify([session, sequence, Array.isArray(command) ? null : command]));
}
