import { beginReplay } from '../../sim/index.ts';
import type { ProcessTypes, RunSpec, Trace, World } from '../../sim/index.ts';
import type { ReplayOutcome } from '../backend/simulation-backend.ts';
import { CommandError } from '../host/command-error.ts';
import type { YieldNow } from '../host/slices.ts';
import { inSlices } from './run-world.ts';
import { ByteWithholder } from '../../platform/secrets/byte-withholder.ts';
import { noteCredentials } from '../../platform/secrets/secrets.ts';

/** Repeats the run that a trace's header describes, and compares each event with its line. */
export async function replayAgainstTrace<T extends ProcessTypes>(
  trace: Trace,
  spec: () => RunSpec<T>,
  yieldNow: YieldNow,
  beforeEvent?: (world: World<T>) => void,
): Promise<Pick<ReplayOutcome, 'divergence' | 'result'>> {
  const { world, finish } = beginReplay(trace, spec, noteCredentials);
  const step = world.step.bind(world);
  if (beforeEvent !== undefined) world.step = () => (beforeEvent(world), step());
  await inSlices(world, yieldNow, ({ events }) => events / trace.footer.events);
  const { divergence, result } = finish();
  if (divergence === null) return { divergence, result };
  const event = (divergence.line < 2 ? null : trace.events.at(divergence.line - 2)?.n) ?? null;
  // The event is printed, and may have packets where the recorded one has none.
  const seen = divergence.seen.startsWith('{')
    ? new ByteWithholder(() => undefined).line(divergence.seen)
    : divergence.seen;
  return { divergence: { ...divergence, seen, event }, result };
}

/** Rejects a trace whose header was edited, before anything is built from it. */
export function expectUneditedHeader({ footer, headerDigest }: Trace, file: string): void {
  if (footer.headerDigest === headerDigest) return;
  throw new CommandError('divergence', 'the header does not match the recorded run', {
    position: { file, line: 1 },
    notes: [
      `  in the trace  the digest of the header is ${footer.headerDigest}`,
      `  actual        ${headerDigest}: header or footer was edited`,
    ],
  });
}
