import type { TimedFault } from '../../index.ts';
import type { Variant } from '../yaml/keyed-union.ts';
import { record, required } from '../yaml/record.ts';
import { at, variant } from './fault-variant.ts';
import type { FaultNames } from './node-name-shapes.ts';

/** The faults of systems whose nodes have a next version. */
export function versionVariants({ member }: Pick<FaultNames, 'member'>): readonly Variant<TimedFault>[] {
  return [
    variant(
      'upgrade',
      record('upgrade', [
        at,
        required('upgrade', member, 'Restarts this node with its next version, or runs this migration.'),
      ]),
      (r) => ({ kind: 'restart', node: r.upgrade, version: 'next' }),
      (f) => ({ upgrade: f.node }),
    ),
    variant(
      'downgrade',
      record('downgrade', [at, required('downgrade', member, 'Restarts this node with its old version.')]),
      (r) => ({ kind: 'restart', node: r.downgrade, version: 'old' }),
      (f) => ({ downgrade: f.node }),
    ),
  ];
}
