import type { DecodedRun } from '../page/decoded-run.ts';

/** The ShiViz host name for events that belong to no node. */
const WORLD = 'faults';

/**
 * A run as a log with vector clocks, for ShiViz (bestchai.bitbucket.io/shiviz). Each event has two lines: what happened, and the
 * host with its clock.
 */
export function shivizLog(run: DecodedRun): string {
  const hosts = hostNames(run);
  const clocks = hosts.map(() => new Map<string, number>());
  // A message carries its sender's vector clock at the time of sending.
  const sent = new Map<number, ReadonlyMap<string, number>>();
  const senders = new Set<number>();
  for (let n = 1; n <= run.eventCount; n += 1) if (isMessage(run, n)) senders.add(run.causes[n] ?? 0);
  const lines: string[] = [];
  for (let n = 1; n <= run.eventCount; n += 1) {
    const { node, text, effects, cause } = run.event(n);
    const position = node < 0 ? hosts.length - 1 : node;
    const [host, clock] = [hosts[position], clocks[position]];
    if (host === undefined || clock === undefined) continue;
    if (isMessage(run, n)) {
      for (const [other, time] of sent.get(cause) ?? [])
        if (other !== host) clock.set(other, Math.max(time, clock.get(other) ?? 0));
    }
    clock.set(host, (clock.get(host) ?? 0) + 1);
    if (senders.has(n)) sent.set(n, new Map(clock));
    const description = [text, ...effects].join('; ').replace(/\s+/g, ' ').trim();
    lines.push(
      description === '' ? '-' : description,
      `${host} ${JSON.stringify(Object.fromEntries(clock))}`,
    );
  }
  return `${lines.join('\n')}\n`;
}

function isMessage({ causes, fromOf, nodeOf }: DecodedRun, n: number): boolean {
  const [cause, from] = [causes[n] ?? 0, fromOf[n] ?? -1];
  return cause > 0 && from >= 0 && from !== nodeOf[n] && nodeOf[cause] === from;
}

/**
 * Returns a unique host name for each node, followed by the one for events without a node. Spaces are
 * replaced, because ShiViz ends a host name at the first space.
 */
function hostNames({ nodes }: DecodedRun): readonly string[] {
  const names: string[] = [];
  for (const name of [...nodes.map((node) => node.name), WORLD]) {
    const plain = name.replace(/[\s{}]+/g, '_');
    let unique = plain;
    for (let next = 2; names.includes(unique); next += 1) unique = `${plain}_${next}`;
    names.push(unique);
  }
  return names;
}
