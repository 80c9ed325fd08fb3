import type { LogLine } from '../../../../../scenarios/properties/documented/observation.ts';

const TEXT_LINE = /^\[\S+\] (\w+ \w+: (?:\{(.*?\])\} )?(.*))$/;

/** Turns the text of a real controller's log into the lines that the specifications read, with the fields that they use. */
export class LogReader {
  private readonly indexOf: (name: string | undefined) => number;
  /** The joins of which a check has been logged, and no end yet. */
  private readonly joins = new Set<number>();

  constructor(indexOf: LogReader['indexOf']) {
    this.indexOf = indexOf;
  }

  /** Parses a line of a node's log. Returns null if no specification reads it. */
  read(node: number, text: string): LogLine | null {
    return (text.startsWith('{') ? this.event(text) : this.line(node, text)) as LogLine | null;
  }

  private event(text: string): object {
    const event = JSON.parse(text) as { readonly peers?: readonly { readonly id: string }[] };
    const peers = event.peers?.map(({ id }) => ({ id: this.indexOf(id) }));
    return { kind: 'cluster-event', event: { ...event, peers } };
  }

  private line(writer: number, text: string): object | null {
    const [, line = '', listed = '', message = ''] = TEXT_LINE.exec(text) ?? [];
    const fields = new Map([...listed.matchAll(/(\w+)=\[(.*?)\]/g)].map(([, key, value]) => [key, value]));
    const term = Number(fields.get('term'));
    if (message.includes('without leader')) return { kind: 'leaderless', text: line };
    switch (message) {
      case 'leadership gained':
        return { kind: 'leadership-gained', term };
      case 'leadership lost':
        return { kind: 'leadership-lost', term };
      case 'leadership transfer started':
        return { kind: 'transfer-started', term };
      case 'leader known':
      case 'leader unknown':
        return { kind: 'leader-known', term, leader: this.indexOf(fields.get('leader')) };
      case 'configuration appended':
      case 'configuration committed': {
        const members = [...(fields.get('members') ?? '').matchAll(/\/(\d+):/g)].map(([, each]) => ({
          incarnation: Number(each),
        }));
        return {
          kind: 'configuration',
          committed: message.endsWith('committed'),
          configuration: { members },
        };
      }
      case 'reservation granted':
        return { kind: 'join-reservation', event: 'granted', ticket: Number(fields.get('incarnation')) };
      case 'join checked':
      case 'join ended':
        return this.join(writer, message === 'join checked', fields);
      default:
        return null;
    }
  }

  /** The log has no id of a join, but a leader has only one at a time for each node. */
  private join(
    leader: number,
    isCheck: boolean,
    fields: ReadonlyMap<string | undefined, string | undefined>,
  ): object {
    const node = this.indexOf(fields.get('controller'));
    const join = 100 * leader + node;
    const line = { cluster: 0, join, node, outcome: fields.get('result') };
    if (!isCheck) return { kind: 'join-ended', ...line, join: this.joins.delete(join) ? join : -1 };
    this.joins.add(join);
    return { kind: 'join-audit', ...line, layer: fields.get('check') };
  }
}
