import { readFileSync, rmSync } from 'node:fs';
import { keyValueMachine } from '../../../../../../core/key-value/index.ts';
import type { KeyValue } from '../../../../../../core/key-value/index.ts';
import type { StreamingMachine } from '../../../../machines/streaming/streaming-machine.ts';
import type { RaftError } from '../../../../member/raft-error.ts';
import { recoverMember, restoreMember } from '../../../../member/recover-member.ts';
import { startMember } from '../../../../member/start-member.ts';
import { PEER_PORT } from '../../deployment.ts';
import { FAILED_VALUE, streams } from '../service.ts';
import type { Service, Swap } from '../service.ts';
import { DATA, serveShell } from './shell.ts';

/* A machine with a service on `lockstep/raft`. */

const BACKUP = '/backup';

const settingsOf = ({ name, machines }: Service) => ({
  folder: DATA,
  identity: { cert: `${name}.pem`, key: `${name}.key`, ca: 'ca.pem' },
  members: Object.fromEntries(Object.entries(machines).map(([each, host]) => [each, `${host}:${PEER_PORT}`])),
});

/** The key of a command names the version that it needs. All commands are about the one counter. */
const machineOf = (version: number): typeof keyValueMachine => ({
  ...keyValueMachine,
  apply(state, command) {
    if (command.key > version) throw new Error('unknown command');
    return keyValueMachine.apply(state, { ...command, key: 0 });
  },
});

/** The types of that machine as a `StreamingMachine`. */
interface Streaming extends Omit<KeyValue, 'State'> {
  readonly State: { current: KeyValue['State'] };
  readonly Item: { readonly state: KeyValue['State']; readonly padding: string };
}

/** Its snapshot is much larger than its commands, so those stay in the journal. */
const streamingOf = (plain: typeof keyValueMachine): StreamingMachine<Streaming> => ({
  apply(state, command) {
    const applied = plain.apply(state.current, command);
    state.current = applied.state;
    return applied.result;
  },
  query: ({ current }, query) => plain.query(current, query),
  snapshot: ({ current }) => [{ state: current, padding: ' '.repeat(10_000) }],
  async restore(items) {
    let current = plain.initial;
    for await (const { state } of items) current = state;
    return { current };
  },
});

serveShell({
  async start(service, join, log, version) {
    // Fewer heartbeats make a run cheaper.
    const raft = {
      heartbeatInterval: '300ms',
      ...((service.compacts === true || streams()) && { snapshotThreshold: 5, trailingLogs: 1 }),
    } as const;
    const settings = { ...settingsOf(service), machineVersion: version, timeout: 3_000, raft, join, log };
    const machine = machineOf(version);
    const member = await (streams()
      ? startMember({ ...settings, machine: streamingOf(machine) })
      : startMember({ ...settings, machine }));
    return {
      halted: new Promise((resolve) => void member.stopped.catch(({ message }: Error) => resolve(message))),
      swap: (expected, value) =>
        member.propose({ kind: 'cas', key: 0, expected, value }).then(
          (result) => result as Swap,
          () => null,
        ),
      members: () => Promise.resolve([...member.voters, ...member.learners]),
      backup() {
        rmSync(BACKUP, { force: true });
        return member.backup(BACKUP).then(
          () => readFileSync(BACKUP),
          () => null,
        );
      },
      fail: () =>
        member.propose({ kind: 'put', key: version + 1, value: FAILED_VALUE }).then(
          () => false,
          ({ code }: RaftError) => code === 'COMMAND_FAILED',
        ),
      lead: async () => {
        for (let left = 3; left > 0; left -= 1)
          await member.transferLeadership(service.name).catch(() => undefined);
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
