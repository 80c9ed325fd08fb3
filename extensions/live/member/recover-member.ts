import { resolve } from 'node:path';
import { EMPTY_BOOTSTRAP_DURABLE } from '../../../core/controller/bootstrap/index.ts';
import type { MachineTypes } from '../../../core/raft/index.ts';
import { loadIdentity } from '../identity/identity-files.ts';
import { nodeNumber } from '../identity/node-number.ts';
import { recoverNode } from '../recovery/recover.ts';
import type { ConfirmRecovery, Recovered, RecoveryOptions } from '../recovery/recovery-plan.ts';
import { startFailure } from './check-settings.ts';
import { MEMBER_DEFAULTS } from './member-defaults.ts';
import { memberState } from './member-state.ts';
import type { MemberDurable } from './member-types.ts';
import type { MemberSettings } from './raft-member.ts';

/** The {@link MemberSettings} that a recovery needs. Without `members`, the plan shows ids instead of names. */
export type RecoverySettings = Pick<MemberSettings<MachineTypes>, 'folder' | 'identity'> &
  Partial<Pick<MemberSettings<MachineTypes>, 'members'>>;

/**
 * Recovers from the permanent loss of the quorum: makes a stopped member the only member of a new cluster, with its
 * data. `confirm` receives what may be lost; if it returns false, nothing changes and the result is null. See
 * docs/real-machines/live.md.
 *
 * ```ts
 * await recoverMember(settings, ({ text }) => askOperator(text));
 * const member = await startMember(settings);
 * ```
 *
 * @throws {RaftError} if the member is running, or has no data
 */
export function recoverMember(
  settings: RecoverySettings,
  confirm: ConfirmRecovery,
  options: RecoveryOptions = {},
): Promise<Recovered | null> {
  return recover(settings, null, confirm, options);
}

/**
 * Like {@link recoverMember}, with the data of a file from `member.backup`. The data directory can be empty or damaged.
 *
 * @throws {RaftError} if the member is running, or the file is not a complete backup
 */
export function restoreMember(
  settings: RecoverySettings,
  backup: string,
  confirm: ConfirmRecovery,
  options: RecoveryOptions = {},
): Promise<Recovered | null> {
  return recover(settings, backup, confirm, options);
}

async function recover(
  { folder, identity: files, members = {} }: RecoverySettings,
  backup: string | null,
  confirm: ConfirmRecovery,
  options: RecoveryOptions,
): Promise<Recovered | null> {
  try {
    const identity = await loadIdentity(files, 'member');
    return await recoverNode<MachineTypes, MemberDurable<MachineTypes>>(
      {
        identity,
        folder: resolve(folder),
        kind: memberState(MEMBER_DEFAULTS),
        nameOf: (node) => Object.keys(members).find((name) => nodeNumber(name) === node) ?? `node ${node}`,
        imageOf(raft) {
          const initialMember = { node: nodeNumber(identity.id), incarnation: raft.incarnation, address: '' };
          return {
            raft,
            founding: {
              ...EMPTY_BOOTSTRAP_DURABLE,
              decided: { cluster: raft.incarnation, founders: [initialMember] },
            },
          };
        },
      },
      backup,
      confirm,
      options,
    );
  } catch (error) {
    throw startFailure(error);
  }
}
