import type { ControllerSettings } from '../../../core/controller/index.ts';
import type { Disk, FaultPlan, Outbox, Process } from '../../../sim/index.ts';
import { asController, asForeign } from './types.ts';
import type { ClusterTypes } from './types.ts';

/** The name of the initialized controller of another cluster. */
export const FOREIGN = 'foreign';

/**
 * The names of the controllers that must never join: {@link FOREIGN}, and blank ones whose settings do not fit. A
 * run has each one whose join its plan requests.
 */
export const OUTSIDERS = [FOREIGN, 'other-deployment', 'other-version', 'older-version'] as const;

/** The name of a controller that must never join. */
export type Outsider = (typeof OUTSIDERS)[number];

/** Whether a name is that of a controller that must never join. */
export function isOutsider(name: unknown): name is Outsider {
  return OUTSIDERS.some((each) => each === name);
}

/** Returns the outsiders whose join the plan requests. */
export function outsidersIn({ requests }: FaultPlan): readonly Outsider[] {
  return OUTSIDERS.filter((name) =>
    requests.some(({ body }) => {
      const { kind, node } = body as { readonly kind: string; readonly node?: unknown };
      return kind === 'join' && node === name;
    }),
  );
}

/** Returns an outsider's settings, given those that a member would have in its place. */
export function outsiderSettings(name: Outsider, settings: ControllerSettings): ControllerSettings {
  switch (name) {
    case 'foreign':
      return settings;
    case 'other-deployment':
      return { ...settings, discovery: { ...settings.discovery, deployment: 'elsewhere' } };
    case 'other-version':
      return { ...settings, version: 'v99' };
    case 'older-version':
      return { ...settings, version: 'v1.6.0' };
  }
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
 * Returns an outsider, as the cluster sees it. The real process starts from `disk`, and responds to a join's
 * checks, also during an outage of its API. One of another deployment sends its first hellos, as if its seeds were
 * wrong. Nothing else of it is simulated. Its state is wrapped, so that properties about members, such as one leader
 * per term, ignore it.
 */
export function outsiderProcess(
  name: Outsider,
  controller: Process<ClusterTypes>,
  disk: Disk<ClusterTypes>,
): Process<ClusterTypes> {
  return {
    timers: [],
    start(self, _disk, incarnation, now, out) {
      const heard = name === 'other-deployment' ? only('hello', out) : MUTED;
      const foreign = asController(controller.start(self, disk, incarnation, now, heard));
      if (foreign === undefined) throw new Error('an outsider needs the process of a controller');
      return { foreign };
    },
    step(state, input, now, out) {
      const foreign = asForeign(state);
      if (foreign === undefined) return state;
      if (input.kind === 'request' && input.body.kind === 'api-outage')
        return { foreign: asController(controller.step(foreign, input, now, MUTED)) ?? foreign };
      if (input.kind !== 'receive' || input.message.kind !== 'join-check') return state;
      // A check does not change the state of the node that responds to it.
      controller.step(foreign, input, now, only('join-finding', out));
      return state;
    },
  };
}

/** Returns an outbox that drops every effect but the messages of one kind. */
function only(kind: ClusterTypes['Message']['kind'], out: Outbox<ClusterTypes>): Outbox<ClusterTypes> {
  return {
    ...MUTED,
    send(to, message) {
      if (message.kind === kind) out.send(to, message);
    },
  };
}
