import { ImpureProcessError } from '../../../sim/index.ts';

const COPY = 'A forked server would write the file at a nondeterministic time.';
const REPLICA = "Declare the replica as a node: redis({ replicaOf: 'cache' }).";

/** What the server is not asked for, by the first words of a command, and what to do instead. */
const REFUSED: Readonly<Record<string, string>> = {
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
 * Ends the run where a command asks for what is not the same in each.
 *
 * @throws {ImpureProcessError} that names it
 */
export function refuseCommand(node: string, args: readonly string[]): void {
  for (let count = 1; count <= 3; count += 1) {
    const name = args.slice(0, count).join(' ').toUpperCase();
    const hint = REFUSED[name];
    // This switches off what is off already.
    if (hint === undefined || (name === 'CONFIG SET SAVE' && args[3] === '')) continue;
    const message = `${node} receives ${name}, which redis() does not simulate. ${hint}`;
    throw new ImpureProcessError('call', message, new Error(name));
  }
}
