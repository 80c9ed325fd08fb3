import { readFileSync, rmSync } from 'node:fs';
import { keyValueMachine } from '../../../../../../core/key-value/index.ts';
import { recoverMember, restoreMember } from '../../../../member/recover-member.ts';
import { startMember } from '../../../../member/start-member.ts';
import { PEER_PORT } from '../../deployment.ts';
import type { Service, Swap } from '../service.ts';
import { DATA, serveShell } from './shell.ts';

/* A machine with a service on `lockstep/raft`. */

const BACKUP = '/backup';

const settingsOf = ({ name, machines }: Service) => ({
  folder: DATA,
  identity: { cert: `${name}.pem`, key: `${name}.key`, ca: 'ca.pem' },
  members: Object.fromEntries(Object.entries(machines).map(([each, host]) => [each, `${host}:${PEER_PORT}`])),
});

serveShell({
  async start(service, join, log) {
    // Fewer heartbeats make a run cheaper.
    const raft = { heartbeatInterval: '300ms' } as const;
    const member = await startMember({
      ...settingsOf(service),
      machine: keyValueMachine,
      timeout: 3_000,
      raft,
      join,
      log,
    });
    return {
      halted: new Promise((resolve) => void member.stopped.catch(({ message }: Error) => resolve(message))),
      swap: (expected, value) =>
        member.propose({ kind: 'cas', key: 0, expected, value }).then(
          (result) => result as Swap,
          () => null,
        ),
      backup() {
        rmSync(BACKUP, { force: true });
        return member.backup(BACKUP).then(
          () => readFileSync(BACKUP),
          () => null,
        );
      },
      prepareReplacement: () => Promise.resolve(),
      stop: () => member.stop(),
    };
  },
  recover: (service, backup, replaces) =>
    backup === null
      ? recoverMember(settingsOf(service), () => true, { replaces })
      : restoreMember(settingsOf(service), backup, () => true, { replaces }),
});
