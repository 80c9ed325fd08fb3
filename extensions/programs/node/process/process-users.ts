import { withCode, expectInteger, invalidType } from '../internal/argument-errors.ts';

/** The user id under which all programs run. Their group id is the same. */
export const USER_ID = 1000;
/** The ids of a machine's users, by name. Each user has a group with the same name and id. */
const IDS: Readonly<Record<string, number>> = { root: 0, node: USER_ID, nobody: 65_534 };

/** Whether `chown` succeeds with these ids. All files belong to one user, who may not give them away. */
export function mayChangeOwner(ids: readonly number[]): boolean {
  return ids.every((id) => (id | 0) === -1 || id === USER_ID);
}

const MAX_UINT32 = 2 ** 32 - 1;

/** Validates a user or group argument. @throws if it is neither a valid id nor a name */
function expectId(name: string, given: unknown): void {
  if (typeof given === 'number') expectInteger(name, given, 0, MAX_UINT32);
  else if (typeof given !== 'string') throw invalidType(name, 'one of type number or string', given);
}

/** Resolves a user or group to its id. @throws if the name is unknown */
function idOf(name: string, kind: 'User' | 'Group', given: unknown): number {
  expectId(name, given);
  const id = typeof given === 'string' ? IDS[given] : Number(given);
  if (id !== undefined) return id;
  throw withCode(new Error(`${kind} identifier does not exist: ${String(given)}`), 'ERR_UNKNOWN_CREDENTIAL');
}

/** Throws `EPERM` unless the id is the current one: an unprivileged user cannot change it. */
function expectCurrentId(syscall: string, id: number): void {
  if (id === USER_ID) return;
  const details = { errno: -1, code: 'EPERM', syscall };
  throw Object.assign(new Error('EPERM, Operation not permitted'), details);
}

const idSetter =
  (syscall: string, kind: 'User' | 'Group') =>
  (id: unknown): void =>
    expectCurrentId(syscall, idOf('id', kind, id));

/** The functions of `process` that get and set the user and groups. */
export const processUsers = {
  getuid: (): number => USER_ID,
  geteuid: (): number => USER_ID,
  getgid: (): number => USER_ID,
  getegid: (): number => USER_ID,
  getgroups: (): number[] => [USER_ID],
  setuid: idSetter('setuid', 'User'),
  seteuid: idSetter('seteuid', 'User'),
  setgid: idSetter('setgid', 'Group'),
  setegid: idSetter('setegid', 'Group'),
  setgroups(groups: unknown): void {
    if (!Array.isArray(groups)) throw invalidType('groups', 'an instance of Array', groups);
    const ids = groups.map((each, at) => idOf(`groups[${at}]`, 'Group', each));
    for (const id of [...ids, 0]) expectCurrentId('setgroups', id);
  },
  initgroups(user: unknown, extraGroup: unknown): void {
    expectId('user', user);
    const group = idOf('extraGroup', 'Group', extraGroup);
    const ids = [idOf('user', 'User', user), group];
    for (const id of [...ids, 0]) expectCurrentId('initgroups', id);
  },
};
