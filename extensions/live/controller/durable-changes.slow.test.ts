import { describe, expect, it } from 'vitest';
import { blankJoinDurable } from '../../../core/controller/index.ts';
import type { ControllerDurable } from '../../../core/controller/index.ts';
import { generateRun } from '../../../scenarios/runs/generate/generate-run.ts';
import { openScenario } from '../../../scenarios/runs/generate/testing/open-scenario.ts';
import { prepare } from '../../../scenarios/system/prepare.ts';
import type { ClusterTypes } from '../../../scenarios/nodes/raft-cluster/types.ts';
import { SECOND, run } from '../../../sim/index.ts';
import type { Monitor } from '../../../sim/index.ts';
import { fromExactJson, toExactJson } from '../encoding/exact-json.ts';
import { durableChanges } from './durable-changes.ts';
import { lastIndexOf } from './testing/member-images.ts';

/** Runs a scenario with this monitor attached. */
function watch(scenario: string, seed: number, monitor: Monitor<ClusterTypes>): void {
  const generated = generateRun(openScenario(scenario), seed, { duration: 60 * SECOND });
  run({ ...prepare(generated, []), watch: () => monitor });
}

/** Converts a saved state to a controller's format. A plain Raft member saves only the Raft part. */
function asController(image: ClusterTypes['Durable']): ControllerDurable {
  return 'membership' in image ? image : { raft: image, membership: MEMBERSHIP, settled: 0 };
}

const MEMBERSHIP = { founding: null, joining: blankJoinDurable(1) };

/** Trims the log's entry array to the log's length, because a shared array may be longer. */
function withoutRest(image: ControllerDurable): ControllerDurable {
  const { log } = image.raft;
  return { ...image, raft: { ...image.raft, log: { ...log, entries: log.entries.slice(0, log.length) } } };
}

describe('the stored differences between persistent states', () => {
  it.each([
    ['dynamic-membership', 'compacted'],
    ['lost-disks', 'wiped'],
    ['contested-logs', 'truncated'],
  ] as const)(
    'reproduce every state that controllers save during a run of the scenario %s',
    (scenario, least) => {
      const read = new Map<number, ControllerDurable>();
      const seen = { wiped: 0, truncated: 0, compacted: 0, images: 0 };
      watch(scenario, 1, {
        onDurable(node, before, durable) {
          const after = asController(durable);
          const known = read.get(node);
          if (known !== undefined && before === undefined) seen.wiped += 1;
          const last = known === undefined || before === undefined ? null : asController(before);
          const change = fromExactJson(toExactJson(durableChanges.between(last, after)));
          const image = durableChanges.applyChange(last === null ? null : (known ?? null), change);
          read.set(node, image);
          expect(image).toEqual(withoutRest(after));
          seen.images += 1;
          if (last === null) return;
          if (lastIndexOf(after) < lastIndexOf(last)) seen.truncated += 1;
          if (after.raft.log.baseIndex > last.raft.log.baseIndex) seen.compacted += 1;
        },
      });
      expect(seen.images).toBeGreaterThan(50);
      expect(seen[least]).toBeGreaterThan(0);
    },
  );
});

describe('exact JSON', () => {
  it('round-trips every message of a run unchanged', () => {
    const kinds = new Map<string, number>();
    watch('dynamic-membership', 2, {
      onSend(_from, _to, payload) {
        const count = (kinds.get(payload.kind) ?? 0) + 1;
        kinds.set(payload.kind, count);
        if (count < 50) expect(fromExactJson(toExactJson(payload))).toEqual(payload);
      },
    });
    expect(kinds.size).toBeGreaterThan(20);
  });
});
