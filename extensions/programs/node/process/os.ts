import { osConstants } from '../../os/linux/constants.ts';
import { program } from '../../runtime/current.ts';
import { expectInteger } from '../internal/argument-errors.ts';
import { USER_ID } from './process-users.ts';

const GIB = 2 ** 30;
const PROCESSOR = { model: 'simulated', speed: 2000, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } };
const USER = { uid: USER_ID, gid: USER_ID, username: 'node', homedir: '/home/node', shell: '/bin/sh' };

function interfaceOf(address: string, internal: boolean): object {
  const netmask = internal ? '255.0.0.0' : '255.255.255.0';
  const cidr = `${address}/${internal ? 8 : 24}`;
  return { address, netmask, family: 'IPv4', mac: '00:00:00:00:00:00', internal, cidr };
}

/** The priority that each program has set. */
const priorities = new WeakMap<object, number>();
const [MIN_PID, MAX_PID] = [-(2 ** 31), 2 ** 31 - 1];

function getPriority(pid: unknown = 0): number {
  expectInteger('pid', pid, MIN_PID, MAX_PID);
  return priorities.get(program()) ?? 0;
}

function setPriority(...given: unknown[]): void {
  const [pid, priority] = given[1] === undefined ? [0, given[0]] : given;
  expectInteger('pid', pid, MIN_PID, MAX_PID);
  expectInteger('priority', priority, -20, 19);
  priorities.set(program(), priority);
}

/** `os.userInfo`; with encoding `buffer`, strings are returned as buffers. */
function userInfo({ encoding }: { readonly encoding?: unknown } = {}): object {
  const encode = (value: string | number): unknown =>
    encoding === 'buffer' && typeof value === 'string' ? Buffer.from(value) : value;
  return Object.fromEntries(Object.entries(USER).map(([name, value]) => [name, encode(value)]));
}

/**
 * The exports of the simulated `node:os`. All machines report the same values, except for their names and
 * addresses.
 */
export const os = {
  EOL: '\n',
  devNull: '/dev/null',
  constants: osConstants,
  arch: (): string => 'x64',
  availableParallelism: (): number => 1,
  cpus: (): object[] => [PROCESSOR],
  endianness: (): string => 'LE',
  freemem: (): number => GIB,
  getPriority,
  homedir: (): string => program().process.env['HOME'] ?? USER.homedir,
  hostname: (): string => program().kernel.host.sharedAs ?? program().name,
  loadavg: (): number[] => [0, 0, 0],
  machine: (): string => 'x86_64',
  networkInterfaces: (): object => ({
    lo: [interfaceOf('127.0.0.1', true)],
    eth0: [interfaceOf(`10.0.0.${program().kernel.self + 1}`, false)],
  }),
  platform: (): string => 'linux',
  release: (): string => '6.1.0',
  setPriority,
  tmpdir(): string {
    const { TMPDIR, TMP, TEMP } = program().process.env;
    return (TMPDIR || TMP || TEMP || '/tmp').replace(/(?<=.)\/$/, '');
  },
  totalmem: (): number => 2 * GIB,
  type: (): string => 'Linux',
  // A machine has booted before its first program starts.
  uptime: (): number => Math.max(1, Math.floor(program().kernel.now / 1e6)),
  userInfo,
  version: (): string => '#1 SMP',
};

// Node lets code forget to call these functions, as in `${os.hostname}`.
for (const [name, get] of Object.entries(os))
  if (typeof get === 'function' && !/^(?:cpus|loadavg|networkInterfaces|userInfo|[gs]etPriority)$/.test(name))
    Object.assign(get, { [Symbol.toPrimitive]: () => get() });
