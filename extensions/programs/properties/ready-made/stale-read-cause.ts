import type { NodeIndex, ProcessTypes, WorldView } from '../../../../sim/index.ts';
import type { Standing } from '../../../../sim/checks/property/world-view.ts';
import { isFetch } from '../../runtime/requests/requests.ts';
import type { Operation } from './operations.ts';

/** The causes by the situation of the node that has served the read. */
const CAUSES: Readonly<Record<Standing | 'cut-off' | 'had-it' | 'connected', string>> = {
  deposed: 'The leader that served it was deposed.',
  'leads-behind': 'The leader that served it had not applied every entry yet.',
  behind: 'The follower that served it was behind.',
  current: 'The write is lost: the member that served the read had applied every entry.',
  'cut-off': 'The node that served it was cut off.',
  'had-it': 'The write is lost: the node that served the read had had it.',
  connected: 'The node that served it was connected, and lacks the write.',
};

/** The cause of a read whose value no write of its key explains. */
export const NEVER_WRITTEN = 'Its value was never written under this key.';

/** Tells the causes of stale reads apart, by the state of a declared cluster, or else by that of the network. */
export class StaleReadCauses {
  private readonly view: WorldView<ProcessTypes>;
  private readonly nodes: ReadonlyMap<string, NodeIndex>;
  /** The nodes that have got operations. */
  private readonly servers = new Set<NodeIndex>();
  /** The situation of each operation's server when it was sent. A node may have caught up by the time of its response. */
  private readonly situations = new WeakMap<Operation, Standing | 'cut-off' | undefined>();
  /** By server and key: the values that it has acknowledged or returned, each with the event in which it first did. */
  private readonly shown = new Map<string, Map<string | null, number>>();

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
    this.nodes = new Map(Array.from({ length: view.nodeCount }, (_, node) => [view.name(node), node]));
  }

  onRequest(operation: Operation): void {
    const server = this.serverOf(operation);
    this.servers.add(server);
    this.situations.set(operation, this.situationOf(server));
  }

  /** Records an acknowledged write, or a read that is not stale. */
  onResult(operation: Operation, key: string, value: string | null): void {
    const place = `${this.serverOf(operation)} ${key}`;
    const values = this.shown.get(place) ?? new Map<string | null, number>();
    if (!values.has(value)) values.set(value, operation.responseEvent);
    this.shown.set(place, values);
  }

  /** `isNewer` says whether another value of the key has replaced the one that was read. */
  causeOf(reading: Operation, key: string, isNewer: (value: string | null) => boolean): string {
    const server = this.serverOf(reading);
    const situation = this.situations.get(reading);
    if (situation !== undefined && situation !== 'cut-off') return CAUSES[situation];
    const shown = [...(this.shown.get(`${server} ${key}`) ?? [])];
    if (shown.some(([value, event]) => event < reading.requestEvent && isNewer(value)))
      return CAUSES['had-it'];
    return CAUSES[situation ?? 'connected'];
  }

  private situationOf(server: NodeIndex): Standing | 'cut-off' | undefined {
    const { view } = this;
    const standing = view.standingOf?.(server);
    if (standing !== undefined) return standing;
    const peers = [...this.servers].filter((node) => node !== server);
    const silent = peers.map((node) => view.link(node, server)).filter(({ cut, clogged }) => cut || clogged);
    return view.isPaused(server) || 2 * silent.length > peers.length ? 'cut-off' : undefined;
  }

  private serverOf({ node, request }: Operation): NodeIndex {
    const host = isFetch(request) ? /^\w+:\/\/([^/:]+)/.exec(request.url)?.[1] : undefined;
    return this.nodes.get(host ?? '') ?? node;
  }
}
