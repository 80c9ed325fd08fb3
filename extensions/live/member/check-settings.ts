import { isDeepStrictEqual } from 'node:util';
import { parseAddress } from '../../../core/controller/index.ts';
import { optionErrors } from '../../../core/raft/index.ts';
import type { MachineTypes, RaftOptions } from '../../../core/raft/index.ts';
import { fromExactJson, toExactJson } from '../encoding/exact-json.ts';
import { checkPlain } from '../encoding/plain-copy.ts';
import { nodeNumber } from '../identity/node-number.ts';
import { StartError } from '../start-error.ts';
import { StateFileError } from '../storage/state-file-error.ts';
import type { HostAndPort } from '../web/web-server.ts';
import { MEMBER_DEFAULTS } from './member-defaults.ts';
import { RaftError } from './raft-error.ts';
import type { AnyMemberSettings, RaftOverrides } from './raft-member.ts';
import { MILLISECOND, formatDuration, readDuration } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { unitHint } from '../../../sim/checks/property/obligations.ts';

/** A member's settings after validation, with defaults applied. */
export interface CheckedSettings {
  readonly options: RaftOptions;
  /** The timeout of requests, in milliseconds. */
  readonly timeout: number;
  /** The address of each member by name, in the form that members exchange. */
  readonly addresses: ReadonlyMap<string, string>;
  readonly listen: HostAndPort;
}

/**
 * Validates a member's settings, and applies the defaults.
 *
 * @throws {RaftError} with a message that says what to change
 */
export function validateSettings<M extends MachineTypes>(
  settings: AnyMemberSettings<M>,
  name: string,
): CheckedSettings {
  const {
    machine,
    machineVersion = 1,
    members,
    learners = [],
    listen,
    raft,
    join = false,
    timeout = '10s',
  } = settings;
  const options = raftOptionsOf(raft);
  const errors = optionErrors(options);
  if (errors.length > 0) throw cannotStart(`raft: ${errors.join('; ')}`);
  if (!('initial' in machine)) {
    const missing = (['restore', 'snapshot'] as const).find((each) => typeof machine[each] !== 'function');
    if (missing !== undefined)
      throw cannotStart(`the machine has no initial state, so it is a streaming one, and needs ${missing}()`);
  } else if (!isPlain(machine.initial)) {
    throw cannotStart(
      'the initial state of the machine has to be plain JSON data: no Map, no Date. For other states, a machine has snapshot() and restore() instead of initial (docs/real-machines/raft.md)',
    );
  }
  if (!Number.isSafeInteger(machineVersion) || machineVersion < 1)
    throw cannotStart(`machineVersion has to be an integer from 1, and is ${JSON.stringify(machineVersion)}`);
  if (typeof join !== 'boolean')
    throw cannotStart(`join has to be true or false, and is ${JSON.stringify(join)}`);
  const own = members[name];
  if (own === undefined) {
    const names = Object.keys(members).join(', ');
    throw cannotStart(
      `the certificate is that of ${name}, and the members are ${names}: add it, or use another`,
    );
  }
  const unknownLearner = learners.find((each) => !Object.hasOwn(members, each));
  if (unknownLearner !== undefined)
    throw cannotStart(`learners has ${unknownLearner}, and members does not: add it there`);
  if (Object.keys(members).every((each) => learners.includes(each)))
    throw cannotStart('all members are among the learners: at least one member has to vote');
  const byNumber = new Map<number, string>();
  for (const each of Object.keys(members)) {
    const other = byNumber.get(nodeNumber(each));
    if (other !== undefined)
      throw cannotStart(`${other} and ${each} have the same number: rename one of them`);
    byNumber.set(nodeNumber(each), each);
  }
  const addresses = Object.entries(members).map(([each, address]) => {
    parseHostAndPort(address, `members.${each}`);
    return [each, `tls:${address}`] as const;
  });
  const timeoutMs = typeof timeout === 'number' ? timeout : timeOf('timeout', timeout) / MILLISECOND;
  return {
    options,
    timeout: timeoutMs,
    addresses: new Map(addresses),
    listen: parseHostAndPort(listen ?? own, 'listen'),
  };
}

/** Applies the defaults, and warns of a timeout that was probably meant in milliseconds. */
function raftOptionsOf(overrides: RaftOverrides = {}): RaftOptions {
  const parsed = Object.entries(overrides).map(([name, value]) => {
    if (!/(?:Interval|Timeout|Delay)$/.test(name)) return [name, value] as const;
    if (typeof value === 'string') return [name, timeOf(`raft.${name}`, value)] as const;
    if (name.endsWith('Timeout') && typeof value === 'number' && value > 0 && value < MIN_PLAUSIBLE_TIMEOUT)
      process.emitWarning(`startMember: raft.${name} is only ${formatDuration(value)}. ${unitHint(value)}`);
    return [name, value] as const;
  });
  return { ...MEMBER_DEFAULTS, ...Object.fromEntries(parsed) };
}

/** No real network and disk allow a shorter timeout. */
const MIN_PLAUSIBLE_TIMEOUT = 20 * MILLISECOND;

function timeOf(setting: string, text: string): Micros {
  const micros = readDuration(text);
  if (micros === null) throw cannotStart(`${setting} has to be a duration, such as '3s', and is '${text}'`);
  return micros;
}

/** Creates the `CANNOT_START` error for a member that cannot start. */
export function cannotStart(message: string): RaftError {
  return new RaftError('CANNOT_START', message);
}

/**
 * Converts a startup error to a {@link RaftError} if the user can fix its cause. Other errors are returned
 * unchanged.
 */
export function startFailure(error: unknown): unknown {
  if (error instanceof StartError) return cannotStart(error.message);
  if (error instanceof StateFileError) return cannotStart(`${error.message}: ${error.advice}`);
  // System errors include a port that is in use and a folder that is not writable.
  return error instanceof Error && 'syscall' in error ? cannotStart(error.message) : error;
}

/**
 * Returns whether a value is unchanged by the JSON round trip through which it reaches the disk and other
 * members.
 */
export function isPlain(value: unknown): boolean {
  try {
    return isDeepStrictEqual(fromExactJson(toExactJson(checkPlain(value))), value);
  } catch {
    return false;
  }
}

function parseHostAndPort(address: string, setting: string): HostAndPort {
  const parsed = parseAddress(`tls:${address}`);
  if (parsed.kind === 'address') return parsed.address;
  throw cannotStart(`${setting} has to be HOST:PORT, such as localhost:7001, and is ${address}`);
}
