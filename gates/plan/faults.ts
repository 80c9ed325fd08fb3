import * as fc from 'fast-check';
import type { Fault, Micros, StrikePoint } from '../../sim/index.ts';
import type { FaultKind } from './fault-kinds.ts';
import type { FaultSettings } from './fault-plan-options.ts';
import { lasting, timeIn } from './fault-times.ts';
import { nodeOrLink, sides, someLink, targetNode } from './fault-targets.ts';

/** A fault of a kind. Shrinks to a plainer one: among fewer nodes, shorter, at once rather than armed. */
export function faultOf(settings: FaultSettings, kind: FaultKind): fc.Arbitrary<Fault> {
  const node = targetNode(settings);
  const time = lasting(settings);
  const rate = share();
  switch (kind) {
    case 'isolate':
      return fc
        .record({ node, clients: rarely(), when: strikePoint(settings), for: time })
        .map(({ clients, when, ...rest }) => ({
          kind,
          ...rest,
          ...(clients ? { clients } : {}),
          ...(when === null ? {} : { when }),
        }));
    case 'partition':
      return fc
        .record({ groups: sides(settings), oneWay: rarely(), for: time })
        .map(({ oneWay, ...rest }) => ({ kind, ...rest, ...(oneWay ? { oneWay } : {}) }));
    case 'cut':
    case 'clog':
      return fc.record({ kind: fc.constant(kind), link: someLink(settings), for: time });
    case 'flap':
      return fc.record({
        kind: fc.constant(kind),
        target: nodeOrLink(settings),
        up: timeIn(settings, Math.max(1, settings.timeout / 50), settings.timeout),
        down: timeIn(settings, Math.max(1, settings.timeout / 50), settings.timeout),
        for: time,
      });
    case 'slow':
      return fc.record({
        kind: fc.constant(kind),
        target: nodeOrLink(settings),
        latency: slowness(settings),
        for: time,
      });
    case 'lossy':
      return fc.record({ kind: fc.constant(kind), target: nodeOrLink(settings), loss: rate, for: time });
    case 'duplicate':
      return fc.record({ kind: fc.constant(kind), target: nodeOrLink(settings), rate, for: time });
    case 'crash':
      return fc
        .record({ node, when: strikePoint(settings), for: time })
        .map(({ when, ...rest }) => ({ kind, ...rest, ...(when === null ? {} : { when }) }));
    case 'pause':
    case 'diskFull':
    case 'diskWipe':
    case 'diskCorrupt':
      return fc.record({ kind: fc.constant(kind), node, for: time });
    case 'suspend':
      return fc.record({
        kind: fc.constant('pause' as const),
        node,
        for: time,
        clock: fc.constant('stopped' as const),
      });
    case 'restart':
    case 'start':
      return fc.record({ kind: fc.constant(kind), node });
    case 'heal':
      return fc.record({ kind: fc.constant(kind), target: fc.oneof(fc.constant('all'), node) });
    case 'drift': {
      const bound = settings.driftPpm;
      return fc.record({
        kind: fc.constant(kind),
        node,
        // At the bound as often as within it: that is where leases are decided.
        ppm: fc.oneof(fc.integer({ min: -bound, max: bound }), fc.constantFrom(bound, -bound)),
      });
    }
    case 'diskSlow':
      return fc.record({ kind: fc.constant(kind), node, latency: slowness(settings), for: time });
    default: {
      const never: never = kind;
      throw new Error(`unknown kind of fault ${JSON.stringify(never)}`);
    }
  }
}

/** Once in four times. */
function rarely(): fc.Arbitrary<boolean> {
  return fc.nat(3).map((n) => n === 3);
}

/** A share from 5 % to all. */
function share(): fc.Arbitrary<number> {
  return fc.integer({ min: 1, max: 20 }).map((n) => n / 20);
}

/** Delays below the timeout, or long enough for a message to outlive it. */
function slowness(settings: FaultSettings): fc.Arbitrary<readonly [Micros, Micros]> {
  return fc
    .tuple(lasting(settings), fc.boolean())
    .map(([longest, varies]) => [varies ? 0 : Math.floor(longest / 2), longest]);
}

/** At once half of the time, else between two effects. */
function strikePoint({ messageKinds }: FaultSettings): fc.Arbitrary<StrikePoint | null> {
  const n = fc.integer({ min: 1, max: 12 });
  const message = messageKinds.length === 0 ? [] : [fc.constantFrom(...messageKinds)];
  return fc.oneof(
    { withCrossShrink: true },
    { weight: 3 + message.length, arbitrary: fc.constant(null) },
    { weight: 1, arbitrary: fc.record({ on: fc.constant('save' as const), n }) },
    { weight: 1, arbitrary: fc.record({ on: fc.constant('saved' as const), n }) },
    { weight: 1, arbitrary: fc.record({ on: fc.constant('send' as const), n }) },
    ...message.map((kind) => ({
      weight: 1,
      arbitrary: fc.record({ on: fc.constant('send' as const), n, message: kind }),
    })),
  );
}
