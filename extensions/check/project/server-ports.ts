import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { composeFiles, composeServices } from './compose-file.ts';
import { expand, readEnvFile } from './env-file.ts';
import type { Variables } from './env-file.ts';
import { PORTS, serverVariable } from './server-variables.ts';
import type { ServerRole, SqlRole } from './server-variables.ts';

/**
 * Returns the ports on which a project's tests may look for each server: the usual ones, and those in its env
 * files, Compose files and variables.
 */
export function portsOfServers(
  directory: string,
  variables: Variables,
  sql: SqlRole,
): ReadonlyMap<number, ServerRole> {
  const files = readdirSync(directory).filter((name) => /^\.env|\.env$/.test(name));
  const sources = [
    process.env as Variables,
    ...files.map((name) => readEnvFile(join(directory, name))),
    variables,
  ];
  const inVariables = sources.flatMap((source) =>
    Object.entries(source).flatMap(([name, text]) => {
      const value = expand(text, source);
      const found = serverVariable(name, value, sql);
      if (found === null || !['port', 'url', 'address'].includes(found.part)) return [];
      return [[Number(/(?:^|:)(\d+)(?:[/?][^@]*)?$/.exec(value)?.[1]), found.role] as const];
    }),
  );
  const inCompose = composeFiles(directory)
    .flatMap((file) => composeServices(directory, file, variables) ?? [])
    .flatMap(({ role, ports }) => (role === null ? [] : ports.map((port) => [port, role] as const)));
  const usual = Object.entries(PORTS).flatMap(([role, ports]) =>
    ports.map((port) => [port, role as ServerRole] as const),
  );
  return new Map(
    [...inVariables, ...inCompose, ...usual].filter(
      ([port]) => Number.isInteger(port) && port > 0 && port < 65_536,
    ),
  );
}
