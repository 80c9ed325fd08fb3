import { Diagnostics } from './diagnostics.ts';
import type { Section } from './sections.ts';
import { serversOf } from './servers.ts';
import type { Server } from './servers.ts';

/** A server with the section that declares it. */
interface Declared {
  readonly backend: Section;
  readonly server: Server;
}

/** The maximum length of a chain of `track` options. It also ends a cycle. */
const MAX_CHAIN = 10;

/** Returns the server whose check decides for one with `track [BACKEND/]SERVER`, or undefined if there is none. */
export function trackedServer(
  backend: Section,
  server: Server,
  sections: readonly Section[],
): Declared | undefined {
  let current: Declared | undefined = { backend, server };
  for (let step = 0; step < MAX_CHAIN && current !== undefined; step += 1) {
    if (current.server.options.has('check')) return current;
    current = targetOf(current, sections);
  }
  return undefined;
}

function targetOf({ backend: own, server }: Declared, sections: readonly Section[]): Declared | undefined {
  const [name, backendName = own.name] = server.options.get('track')?.value?.text.split('/').reverse() ?? [];
  const backend = sections.find(
    (section) => ['backend', 'listen'].includes(section.keyword.text) && section.name === backendName,
  );
  if (backend === undefined || name === undefined) return undefined;
  // A template's servers are named by its prefix and a number.
  const target = serversOf(backend, new Diagnostics()).find((each) =>
    each.keyword.text === 'server' ? each.name === name : name.startsWith(each.name),
  );
  return target && { backend, server: target };
}
