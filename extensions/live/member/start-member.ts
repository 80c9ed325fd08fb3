import type { MachineTypes } from '../../../core/raft/index.ts';
import { loadIdentity } from '../identity/identity-files.ts';
import type { StreamingMachineTypes } from '../machines/streaming/streaming-machine.ts';
import { validateSettings, startFailure } from './check-settings.ts';
import type {
  AnyMemberSettings,
  MemberSettings,
  RaftMember,
  StreamingMemberSettings,
} from './raft-member.ts';
import { RunningMember } from './running-member.ts';

/**
 * Starts a member of a Raft cluster on this machine, or resumes it from its data directory.
 *
 * ```ts
 * const member = await startMember({
 *   machine,
 *   folder: 'data/a',
 *   identity: { cert: 'keys/a.pem', key: 'keys/a.key', ca: 'keys/ca.pem' },
 *   members: { a: 'localhost:7001', b: 'localhost:7002', c: 'localhost:7003' },
 * });
 * await member.propose(command);
 * ```
 *
 * @throws {RaftError} if a setting, a file or the port is unusable
 */
export function startMember<M extends StreamingMachineTypes>(
  settings: StreamingMemberSettings<M>,
): Promise<RaftMember<M>>;
/** Starts a member with a plain {@link Machine}, for a small state. */
export function startMember<M extends MachineTypes>(settings: MemberSettings<M>): Promise<RaftMember<M>>;
export async function startMember<M extends MachineTypes>(
  settings: AnyMemberSettings<M>,
): Promise<RaftMember<M>> {
  try {
    const identity = await loadIdentity(settings.identity, 'member');
    const member = new RunningMember(settings, validateSettings(settings, identity.id), identity);
    await member.start();
    return member;
  } catch (error) {
    throw startFailure(error);
  }
}
