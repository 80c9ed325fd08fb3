import { readFileSync } from 'node:fs';
import { formatAddress } from '../../agent/messages/messages.ts';
import type { AgentSettings, ConnectionAttempt } from '../../agent/messages/messages.ts';
import { OwnServers } from '../../agent/own-servers.ts';

/** Returns the addresses of the servers that a run's tests have never reached. They may have waited for their own by connecting. */
export function readRefusedServers({ serverFolder, connectionFile }: AgentSettings): readonly string[] {
  const own = new OwnServers(serverFolder);
  const lines = readFileSync(connectionFile, 'utf8').split('\n').slice(0, -1);
  const attempts = lines.map((line) => JSON.parse(line) as ConnectionAttempt);
  return [...Map.groupBy(attempts, ({ address }) => formatAddress(address))].flatMap(([name, all]) =>
    all.every(({ address, wasRefused }) => wasRefused && own.at(address) === undefined) ? name : [],
  );
}

/** Says which servers the tests had to do without, and how to allow them. */
export function describeRefused(servers: readonly string[]): string {
  const names = [...new Set(servers)];
  return `connections to ${names.join(' and ')} were refused: stub them, or pass --allow ${names.join()} if that serves only the tests`;
}
