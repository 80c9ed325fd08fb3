import { MILLISECOND, SECOND, buildFault, descriptorOf, streams } from '../../../../sim/index.ts';
import type {
  Monitor,
  NodeIndex,
  ProcessTypes,
  ServiceChoices,
  SystemInput,
  WorldView,
  WriteGap,
} from '../../../../sim/index.ts';
import { sessionsOf } from '../../databases/shared/client-sessions.ts';
import { statementPattern } from '../../databases/shared/statement-pattern.ts';
import { programOf } from '../program-states.ts';
import type { ClientSession } from '../../databases/shared/client-sessions.ts';

/** Two writes that are further apart are not taken for parts of one operation. */
const MAX_GAP = SECOND;

/** The number of gaps that get a seed of their own: 2, 4, 6 and so on. */
const FIRST_GAPS = 8;

/** The chance with which a seed after those aims at a gap. */
const LATER_CHANCE = 0.05;

/** The number of times from which a gap is expected to occur throughout a run. */
const RECURRING = 4;

/** Finds the gaps between a program's consecutive, different writes to databases. */
export class WriteGapRecorder {
  private readonly found = new Map<string, WriteGap>();
  /** Each program's last permanent change. For a transaction, `statement` is its commit, and `change` its last write. */
  private readonly last = new Map<
    NodeIndex,
    Pick<WriteGap, 'statement' | 'at'> & { readonly change: string }
  >();
  private readonly uncommitted = new WeakMap<ClientSession, string>();

  /** The gaps, the rarest first, because random faults are the least likely to hit those. */
  get gaps(): readonly WriteGap[] {
    return [...this.found.values()].sort((a, b) => a.times - b.times || b.at - a.at);
  }

  monitor(view: WorldView<ProcessTypes>): Monitor<ProcessTypes> {
    const onWrite = (session: ClientSession, isCommit: boolean): void => {
      const { client } = session;
      const statement = statementPattern(session.statement);
      if (session.isInTransaction && !isCommit) {
        this.uncommitted.set(session, statement);
        return;
      }
      const change = isCommit ? this.uncommitted.get(session) : statement;
      this.uncommitted.delete(session);
      if (change === undefined) return;
      const before = this.last.get(client);
      this.last.set(client, { statement, change, at: view.now });
      // Nothing can come between writes that arrive together.
      if (before === undefined || before.at === view.now || view.now - before.at > MAX_GAP) return;
      if (before.change === change) return;
      const key = `${client} ${before.statement}`;
      const gap = this.found.get(key) ?? {
        statement: before.statement,
        at: before.at,
        node: view.name(client),
        times: 0,
      };
      this.found.set(key, { ...gap, times: gap.times + 1 });
    };
    return {
      onStep(_node, _before, state) {
        const sessions = sessionsOf(programOf(state));
        if (sessions !== undefined) sessions.onWrite = onWrite;
      },
    };
  }
}

/** In some runs, kills a program right after the first of two writes that the calibration run saw. */
export function withKillInGap(
  input: SystemInput,
  { calibration, kinds, servers }: ServiceChoices,
): SystemInput {
  if (calibration === null || !calibration.starts || !kinds.includes('kill')) return input;
  const { plan, span } = input;
  const { start, writeGaps = [] } = calibration;
  const from = Math.max(MILLISECOND, kinds.includes('startup') ? 0 : start);
  const gaps = writeGaps.filter(
    ({ node, at, times }) => servers.includes(node) && at < span.chaos && (at >= from || times > 1),
  );
  if (gaps.length === 0) return input;
  const stream = streams(input.seed).stream('generate/write-gaps');
  const own = gaps.slice(0, FIRST_GAPS)[Number(input.seed) / 2 - 1];
  const isEarly = Number(input.seed) <= 2 * FIRST_GAPS;
  if (own === undefined && (isEarly || !stream.chance(LATER_CHANCE))) return input;
  const { node, statement, at, times } = own ?? stream.pick(gaps);
  const n = own === undefined ? stream.int(1, Math.min(times, RECURRING)) : 1;
  const kill = {
    // Some races can occur only among the first requests, so a gap that recurs is hit after those.
    at: times >= RECURRING ? Math.min(start + MAX_GAP, span.chaos - 1) : from,
    fault: buildFault('kill', { node, when: { on: 'send', n, phase: 'statement', statement } }),
  };
  // An earlier fault could keep the program from reaching the gap.
  const others = plan.faults.filter(
    (each) => each.at > Math.max(at, start) + MAX_GAP || descriptorOf(each.fault).scope === 'versions',
  );
  return { ...input, plan: { ...plan, faults: [kill, ...others].sort((a, b) => a.at - b.at) } };
}
