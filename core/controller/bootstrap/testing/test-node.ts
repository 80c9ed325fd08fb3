import type { Contact } from '../../discovery/discovery-port.ts';
import type {
  InitialConfiguration,
  BootstrapDurable,
  BootstrapMessage,
  BootstrapNote,
  BootstrapResponse,
  BootstrapState,
} from '../index.ts';

/** The part of a test node's disk that bootstrap uses. */
interface BootstrapDisk {
  /** The disk's incarnation, or 0 until the first save. */
  incarnation: number;
  bootstrap: BootstrapDurable | null;
  cluster: number;
}

/** An effect of a bootstrap step, as data. */
export type Effect =
  | { readonly kind: 'send'; readonly to: number; readonly message: BootstrapMessage }
  | { readonly kind: 'save'; readonly bootstrap: BootstrapDurable }
  | { readonly kind: 'format'; readonly initialConfig: InitialConfiguration }
  | { readonly kind: 'respond'; readonly request: number; readonly body: BootstrapResponse }
  | { readonly kind: 'note'; readonly note: BootstrapNote };

/** A node in the bootstrap tests, with its disk and its volatile state. */
export interface TestNode {
  readonly id: number;
  disk: BootstrapDisk;
  state: BootstrapState | null;
  incarnation: number;
  cluster: number;
  reserved: boolean;
  contacts: (Contact | undefined)[];
  /** The time at which the node's timer fires, or Infinity if it is not set. */
  timerDue: number;
  /** The node's effects that wait for a save to become durable. The first item is that save. */
  unsaved: Effect[];
  saveDue: number;
  /** The clusters that were bootstrapped without this node, and that it has requested to join. */
  joined: InitialConfiguration[];
}

/** A bootstrap message in flight, with its delivery time. */
export interface InFlight {
  readonly from: number;
  readonly to: number;
  readonly message: BootstrapMessage;
  readonly due: number;
}

/** Returns a test node that has never been started. */
export function newNode(id: number): TestNode {
  return {
    id,
    disk: { incarnation: 0, bootstrap: null, cluster: 0 },
    state: null,
    incarnation: 0,
    cluster: 0,
    reserved: false,
    contacts: [],
    timerDue: Infinity,
    unsaved: [],
    saveDue: Infinity,
    joined: [],
  };
}
