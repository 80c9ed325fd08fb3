import type { StrikePoint, TimedFault } from '../../index.ts';
import { at, given, lasting, span, variant } from './fault-variant.ts';
import type { Variant } from '../yaml/keyed-union.ts';
import type { FaultNames } from './node-name-shapes.ts';
import { optional, record, required } from '../yaml/record.ts';
import { count, oneOf, truth } from '../yaml/scalars.ts';
import { UNREADABLE } from '../yaml/shape.ts';
import type { Shape } from '../yaml/shape.ts';

const afterSendOf = (message: Shape<string>) =>
  record('{ message: KIND, n: COUNT }', [
    optional('message', message, 'The kind of message; without it, any kind.'),
    optional('n', count(1, 1_000_000), 'After how many of them; without it, after the first.'),
  ]);

/** The moments that a fault may wait for, as keys beside it. */
const momentsOf = (message: Shape<string>) =>
  [
    optional(
      'onSave',
      count(1, 1_000_000),
      'Injected not immediately, but when the n-th save from now starts; a crash loses that save.',
    ),
    optional(
      'afterSave',
      count(1, 1_000_000),
      'Injected when the n-th save from now is durable, before any later effect leaves the node.',
    ),
    optional(
      'afterChange',
      count(1, 1_000_000),
      "Injected right after a program's n-th file change from now.",
    ),
    optional(
      'afterSend',
      afterSendOf(message),
      'Injected right after the n-th message of a kind from now; an isolation drops that message in flight.',
    ),
  ] as const;

/** The faults that strike at once or are armed for a moment, by the key that identifies them. */
export function armableVariants({ member, message }: FaultNames): readonly Variant<TimedFault>[] {
  const moments = momentsOf(message);
  return [
    variant(
      'isolate',
      onePoint(
        record('isolate', [
          at,
          required(
            'isolate',
            member,
            'Cuts every link between this member and the others, both ways; clients still reach it.',
          ),
          optional('clients', truth, 'Whether clients no longer reach it either.'),
          lasting,
          ...moments,
        ]),
      ),
      (r) => ({
        kind: 'isolate',
        node: r.isolate,
        ...given('clients', r.clients),
        ...given('when', pointOf(r)),
        ...given('for', r.for),
      }),
      (f) => ({
        isolate: f.node,
        ...given('clients', f.clients),
        ...given('for', f.for),
        ...unpoint(f.when),
      }),
    ),
    variant(
      'crash',
      onePoint(
        record('crash', [
          at,
          required('crash', member, 'Stops this member; what it has not saved is lost.'),
          optional(
            'signal',
            oneOf(['SIGTERM', 'SIGKILL']),
            'Ends the process of a program, which may handle the signal, while its machine runs on.',
          ),
          optional('for', span, 'It restarts after this time; without it, at a `restart` or `heal: all`.'),
          ...moments,
        ]),
      ),
      (r) => ({
        kind: 'crash',
        node: r.crash,
        ...given('signal', r.signal),
        ...given('when', pointOf(r)),
        ...given('for', r.for),
      }),
      (f) => ({ crash: f.node, ...given('signal', f.signal), ...given('for', f.for), ...unpoint(f.when) }),
    ),
  ];
}

interface InjectionPoint {
  readonly onSave?: number;
  readonly afterSave?: number;
  readonly afterChange?: number;
  readonly afterSend?: { readonly message?: string; readonly n?: number };
}

function pointOf(written: InjectionPoint): StrikePoint | undefined {
  if (written.onSave !== undefined) return { on: 'save', n: written.onSave };
  if (written.afterSave !== undefined) return { on: 'saved', n: written.afterSave };
  if (written.afterChange !== undefined) return { on: 'save', of: 'change', n: written.afterChange };
  const send = written.afterSend;
  return send === undefined ? undefined : { on: 'send', n: send.n ?? 1, ...given('message', send.message) };
}

function unpoint(point: StrikePoint | undefined): InjectionPoint {
  switch (point?.on) {
    case undefined:
      return {};
    case 'save':
      return point.of === 'change' ? { afterChange: point.n } : { onSave: point.n };
    case 'saved':
      return { afterSave: point.n };
    case 'send':
      return { afterSend: { ...given('message', point.message), n: point.n } };
  }
}

/** At most one moment for an armed fault. */
function onePoint<R extends InjectionPoint>(shape: Shape<R>): Shape<R> {
  return {
    ...shape,
    read(found, place) {
      const value = shape.read(found, place);
      if (value === UNREADABLE) return value;
      const points = [value.onSave, value.afterSave, value.afterChange, value.afterSend].filter(
        (point) => point !== undefined,
      );
      if (points.length <= 1) return value;
      place.complain(found, {
        found: 'several triggers',
        expected: 'one of onSave, afterSave, afterChange, afterSend',
      });
      return UNREADABLE;
    },
  };
}
