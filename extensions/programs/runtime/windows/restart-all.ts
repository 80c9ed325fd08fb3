import { MILLISECOND, SECOND, streams } from '../../../../sim/index.ts';
import type { ServiceChoices, SystemInput, TimedFault } from '../../../../sim/index.ts';
import { hasTurn } from './turns.ts';

/**
 * In some runs, ends all instances of one program at the same instant, as a deployment or a lost host does. While
 * instances restart one at a time, the others hide whatever only their memory holds.
 */
export function withRestartOfAll(
  input: SystemInput,
  { instances = [], kinds, general, calibration }: ServiceChoices,
): SystemInput {
  const { seed, plan, span } = input;
  const start = calibration?.start ?? 0;
  if (instances.length === 0 || calibration?.starts === false || span.chaos - start < SECOND) return input;
  const stream = streams(seed).stream('generate/restart-all');
  if (!hasTurn('restartAll', seed, stream) && general.length + kinds.length > 0) return input;
  // It comes right after a request, so that there is work to lose.
  const requests = plan.requests.map(({ at }) => at).filter((at) => at > start && at < span.chaos);
  const after = requests.length > 0 ? stream.pick(requests) : stream.int(start, span.chaos);
  const at = Math.min(span.chaos - 1, after + stream.int(1, stream.pick([10, 100, 1000])) * MILLISECOND);
  const signal = stream.pick(['SIGTERM', 'SIGKILL'] as const);
  const faults = stream
    .pick(instances)
    .map((node): TimedFault => ({ at, fault: { kind: 'crash', node, signal } }));
  return { ...input, plan: { ...plan, faults: [...plan.faults, ...faults].sort((a, b) => a.at - b.at) } };
}
