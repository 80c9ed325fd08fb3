import { readFileSync } from 'node:fs';
import { TestsLayer } from '../../agent/effects/tests-layer.ts';
import { formatAddress } from '../../agent/messages/messages.ts';
import type { AgentSettings, HeldEffect } from '../../agent/messages/messages.ts';
import { OwnServers } from '../../agent/own-servers.ts';

/** Returns what the agents of a run have held back. A test may have waited for its own server by connecting to it. */
export function readHeldEffects(settings: AgentSettings): readonly HeldEffect[] {
  const servers = new OwnServers(settings.serverFolder);
  const lines = new Set(readFileSync(settings.effectFile, 'utf8').split('\n').slice(0, -1));
  const effects = Array.from(lines, (line) => JSON.parse(line) as HeldEffect).filter(
    (effect) => effect.kind !== 'connection' || servers.at(effect.address) === undefined,
  );
  return new TestsLayer(settings).hasChanges ? [{ kind: 'file changes' }, ...effects] : effects;
}

/** Names an effect in a report. */
export function describeEffect(effect: HeldEffect): string {
  if (effect.kind === 'connection') return `connections to ${formatAddress(effect.address)}`;
  return effect.kind === 'program' ? `starts of ${effect.name}` : effect.kind;
}

/** Says which servers and programs the tests had to do without, and how to allow them. It is undefined if there are none. */
export function describeMissing(effects: readonly HeldEffect[]): string | undefined {
  const names = new Set(
    effects.flatMap((effect) =>
      effect.kind === 'connection'
        ? formatAddress(effect.address)
        : effect.kind === 'program'
          ? effect.name
          : [],
    ),
  );
  if (names.size === 0) return undefined;
  return `runs with experiments cannot use ${[...names].join(' or ')}: stub that, or pass --allow ${[...names].join()} if it serves only the tests`;
}
