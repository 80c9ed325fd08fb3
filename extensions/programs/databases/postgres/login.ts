import type { RunningProgram } from '../../runtime/running-program.ts';
import { doubtAssumedRoles } from './assumed-roles.ts';
import type { AsyncCommits } from './async-commits.ts';
import type { DatabaseData } from './database-data.ts';
import { setKeepAlive, storedAssignments } from './keep-alive-settings.ts';
import type { StartupPacket } from './messages.ts';
import type { ResponseRelay } from './response-relay.ts';
import { syncMachineFile } from './server-environment.ts';
import type { Session } from './session.ts';

/** SQLSTATE codes of a refused connection. */
const UNKNOWN_ROLE = '28000';
const UNKNOWN_DATABASE = '3D000';

/** The parts of a node that a login uses. */
interface LoginParts {
  readonly data: DatabaseData;
  readonly program: RunningProgram;
  readonly asyncCommits: AsyncCommits;
  readonly relay: Pick<ResponseRelay, 'waitForResponse'>;
}

/**
 * Opens the session's backend with the settings of its client's startup message. If the server refuses an unknown
 * role or database, it tries again once that has been provided. Returns true if the server has responded, and false
 * if the login is blocked.
 */
export async function logIn(
  session: Session,
  { settings }: StartupPacket & { readonly kind: 'start' },
  { data, program, asyncCommits, relay }: LoginParts,
): Promise<boolean> {
  const { user = 'postgres' } = settings;
  const { database = user } = settings;
  const server = await data.serverFor(user, database);
  session.user = user;
  server.users.add(user);
  await doubtAssumedRoles(program, server);
  syncMachineFile(data.server, program);
  await asyncCommits.holdIfAsync(settings['options'] ?? '');
  const openBackend = async (): Promise<boolean> => {
    session.backend = await server.open({ ...settings, user, database });
    session.expectReady();
    return relay.waitForResponse(session);
  };
  let hasResponse = await openBackend();
  if (hasResponse && session.rejectionCode === UNKNOWN_ROLE && (await server.ensureRole(user)))
    hasResponse = await openBackend();
  if (hasResponse && session.rejectionCode === UNKNOWN_DATABASE && (await server.provideDatabase(database)))
    hasResponse = await openBackend();
  if (hasResponse && session.rejectionCode === null) await server.onClientConnected(database);
  const stored = data.mayStoreKeepAlive ? await storedAssignments(server, user, database) : '';
  setKeepAlive(session, [stored, ...Object.entries(settings).map((entry) => entry.join('='))].join(' '));
  return hasResponse;
}
