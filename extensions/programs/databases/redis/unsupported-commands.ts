import { ImpureProcessError } from '../../../../sim/index.ts';

const COPY = 'A forked server would write the file at a nondeterministic time.';
const REPLICA = "Declare the replica as a node: redis({ replicaOf: 'cache' }).";

/** Hints for the commands that are not simulated, keyed by the command's first words. */
const UNSUPPORTED_COMMANDS: Readonly<Record<string, string>> = {
  BGSAVE: `${COPY} To keep data after a crash, use redis({ appendOnly: 'everysec' }).`,
  SAVE: "To keep data after a crash, use redis({ appendOnly: 'everysec' }).",
  BGREWRITEAOF: COPY,
  'CONFIG SET SAVE': "To keep data after a crash, use redis({ appendOnly: 'everysec' }).",
  'CONFIG SET APPENDONLY': "Use redis({ appendOnly: 'everysec' }).",
  'CONFIG SET APPENDFSYNC': "Use redis({ appendOnly: 'always' }).",
  SHUTDOWN: 'Use a crash fault instead.',
  'CLIENT PAUSE': 'Use a pause fault instead.',
  DEBUG: 'It exposes or stops the real machine.',
  'MEMORY STATS': 'The memory of the real machine differs in each run.',
  'MEMORY DOCTOR': 'The memory of the real machine differs in each run.',
  'MEMORY MALLOC-STATS': 'The memory of the real machine differs in each run.',
  'MODULE LOAD': 'Modules may have clocks and threads of their own.',
  'MODULE LOADEX': 'Modules may have clocks and threads of their own.',
  REPLICAOF: REPLICA,
  SLAVEOF: REPLICA,
  FAILOVER: REPLICA,
  PSYNC: REPLICA,
  SYNC: REPLICA,
  MIGRATE: 'Read the keys with DUMP, and write them with RESTORE.',
};

/**
 * Ends the run if a command is not simulated, because its effect would differ between runs.
 *
 * @throws {ImpureProcessError} that names the command
 */
export function assertCommandSupported(node: string, args: readonly string[]): void {
  for (let count = 1; count <= 3; count += 1) {
    const name = args.slice(0, count).join(' ').toUpperCase();
    const hint = UNSUPPORTED_COMMANDS[name];
    // An empty `save` setting is allowed, because snapshots are already disabled.
    if (hint === undefined || (name === 'CONFIG SET SAVE' && args[3] === '')) continue;
    const message = `${node} receives ${name}, which redis() does not simulate. ${hint}`;
    throw new ImpureProcessError('call', message, new Error(name));
  }
}
