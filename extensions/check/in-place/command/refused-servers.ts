import { existsSync, readFileSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import type { View } from '../../../programs/api/sandbox.ts';
import { formatAddress } from '../../agent/messages/messages.ts';
import type { AgentSettings, ConnectionAttempt } from '../../agent/messages/messages.ts';
import { OwnServers, isAllowed, isLocal } from '../../agent/own-servers.ts';

/** Stands for the servers whose addresses a view does not learn. */
const UNNAMED = "another machine's IP address";

/**
 * Returns the servers that a run's tests have never reached. They may have waited for their own by connecting. The agents
 * know the addresses as Node's clients spell them, and the view adds those of all other programs.
 */
export async function readRefusedServers(
  { serverFolder, connectionFile, allowed }: AgentSettings,
  view: View,
): Promise<readonly string[]> {
  const own = new OwnServers(serverFolder);
  const lines = readFileSync(connectionFile, 'utf8').split('\n').slice(0, -1);
  // A socket file that does not exist outside the view is out of reach without Lockstep too.
  const ofNode = lines
    .map((line) => JSON.parse(line) as ConnectionAttempt)
    .filter(({ address }) => !('path' in address && isAbsolute(address.path)) || existsSync(address.path));
  const known = new Set(
    ofNode.flatMap(({ address }) => ('port' in address && isLocal(address) ? address.port : [])),
  );
  const { ports, hosts, hasUnrouted } = await view.refusals();
  const ofOthers = ports
    .map((port) => ({ address: { host: 'localhost', port }, wasRefused: true }))
    .filter(({ address }) => !known.has(address.port) && !isAllowed(allowed, address));
  const attempts = Map.groupBy([...ofNode, ...ofOthers], ({ address }) => formatAddress(address));
  const named = [...attempts].flatMap(([name, all]) =>
    all.every(({ address, wasRefused }) => wasRefused && own.at(address) === undefined) ? name : [],
  );
  return [...named, ...hosts, ...(hasUnrouted ? [UNNAMED] : [])];
}

/** Says which servers the tests had to do without, and what to do. To allow a database's port would expose the original. */
export function describeRefused(
  servers: readonly string[],
  databasePorts: readonly number[],
): readonly string[] {
  const { databases, others } = Object.groupBy(new Set(servers), (name) =>
    databasePorts.some((port) => name === `localhost:${port}`) ? 'databases' : 'others',
  );
  const allowed = others?.map((name) => (name === UNNAMED ? 'HOSTNAME' : name)).join();
  return [
    others &&
      `connections to ${others.join(' and ')} were refused: stub them, or pass --allow ${allowed} if that serves only the tests`,
    databases &&
      `a program was kept from the database server at ${databases.join(' and ')}: to reach the copy, it needs the database's URL in an argument or a variable`,
  ].filter((text) => text !== undefined);
}
