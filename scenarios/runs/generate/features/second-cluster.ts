import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { NodeRef, Stream } from '../../../../sim/index.ts';
import type { ScenarioAction } from '../../../input/file/scenario.ts';
import { faultDuration } from '../fault-context.ts';
import type { FeatureContext } from './feature.ts';
import { restartBlank } from './replacement.ts';

/**
 * Generates `init` requests at blank nodes, which create a further cluster unless the node has found the first.
 * Afterwards, operators ask both clusters to add each other's nodes, and to add the same blank node at once.
 */
export function generateSecondCluster(context: FeatureContext, stream: Stream): readonly ScenarioAction[] {
  const { voters, spares, dismissible, end } = context;
  const anyNode = (): NodeRef => stream.pick([...voters, ...spares]);
  const start = stream.int(0, Math.floor(end / 3));
  const [second, contested] = dismissible.toReversed();
  const actions: ScenarioAction[] = [{ at: stream.int(0, end), operator: { kind: 'init', node: anyNode() } }];
  if (second === undefined) return actions;
  const init = restartBlank(second, start, actions, stream);
  if (stream.chance(0.75))
    actions.push({
      at: init - MILLISECOND,
      fault: { kind: 'isolate', node: second, for: SECOND + faultDuration(context, stream) },
    });
  actions.push({
    at: init + stream.int(1, stream.pick([100 * MILLISECOND, 2 * SECOND])),
    operator: { kind: 'init', node: second },
  });
  for (let at = init + stream.int(0, 15 * SECOND); at < end; at += stream.int(5 * SECOND, 25 * SECOND)) {
    const node = contested !== undefined && stream.chance(0.7) ? contested : anyNode();
    const ready = node === contested ? restartBlank(node, at, actions, stream) : at;
    for (const via of [second, '@leader', anyNode()])
      actions.push({ at: ready + stream.int(1, 400 * MILLISECOND), operator: { kind: 'join', node, via } });
  }
  return actions;
}
