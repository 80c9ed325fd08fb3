import type { Variables } from '../project/env-file.ts';
import { serverVariable } from '../project/server-variables.ts';
import { isToolVariable } from '../project/tool-variables.ts';

/** Matches a URL up to the end of its address. */
const ORIGIN = /^[\w+]+:\/\/[^/?]*/;

/**
 * Selects the variables that the tests have set for the service, such as the secret of their tokens. `seen` holds those
 * of the process that served a request, `given` those that the test command was started with, and `ofSystem` those of
 * the simulated service. The addresses of servers stay those of the system.
 */
export function variablesSetByTests(seen: Variables, given: Variables, ofSystem: Variables): Variables {
  const entries = Object.entries(seen).flatMap(([name, value]): (readonly [string, string])[] => {
    if (given[name] === value || isToolVariable(name) || /(?:^|_)(?:PORT|HOST)$/.test(name)) return [];
    const found = serverVariable(name, value, 'postgres');
    if (found === null) return [[name, value]];
    // The rows of an SQL database are restored into the system's, but keys and collections stay in their database.
    if (found.role !== 'mongodb' && found.role !== 'redis') return [];
    if (found.part === 'database') return [[name, value]];
    const origin = found.part === 'url' ? ORIGIN.exec(ofSystem[name] ?? '')?.[0] : undefined;
    return origin === undefined ? [] : [[name, origin + value.replace(ORIGIN, '').replace(/\?.*/s, '')]];
  });
  return Object.fromEntries(entries);
}
