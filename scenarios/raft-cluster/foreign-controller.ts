import type { FaultPlan, Outbox, Process } from '../../sim/index.ts';
import { asController, asForeign } from './types.ts';
import type { ClusterTypes } from './types.ts';

/** The name of the initialized controller of another cluster. A run has it if its plan requests its join. */
export const FOREIGN = 'foreign';

/** Whether the plan requests the join of {@link FOREIGN}. */
export function joinsForeign({ requests }: FaultPlan): boolean {
  return requests.some(({ body }) => {
    const { kind, node } = body as { readonly kind: string; readonly node?: unknown };
    return kind === 'join' && node === FOREIGN;
  });
}

const ignore = (): void => undefined;

const MUTED: Outbox<ClusterTypes> = {
  send: ignore,
  save: ignore,
  setTimer: ignore,
  clearTimer: ignore,
  respond: ignore,
  note: ignore,
  halt: ignore,
};

/**
 * Returns a controller of another cluster, as a leader sees it during a join. The real process starts from
 * `durable` and responds to the join's checks. Its own cluster is not simulated. Its state is wrapped, so
 * that properties about members, such as one leader per term, ignore it.
 */
export function foreignController(
  controller: Process<ClusterTypes>,
  durable: ClusterTypes['Durable'],
): Process<ClusterTypes> {
  return {
    timers: [],
    start(self, _disk, incarnation, now) {
      const foreign = asController(
        controller.start(self, { kind: 'durable', durable }, incarnation, now, MUTED),
      );
      if (foreign === undefined) throw new Error('a foreign controller needs the process of a controller');
      return { foreign };
    },
    step(state, input, now, out) {
      const foreign = asForeign(state);
      if (foreign === undefined || input.kind !== 'receive' || input.message.kind !== 'join-check')
        return state;
      // A check does not change the state of the node that responds to it.
      controller.step(foreign, input, now, {
        ...MUTED,
        send(to, message) {
          if (message.kind === 'join-finding') out.send(to, message);
        },
      });
      return state;
    },
  };
}
