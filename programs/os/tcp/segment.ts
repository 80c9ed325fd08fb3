/**
 * The packets of the simulated network: TCP segments and UDP datagrams. Data is a latin1 string, so that traces show
 * HTTP as it is.
 */
export type Segment =
  /** `sender`: the port of the client. */
  | {
      readonly kind: 'syn';
      readonly connection: string;
      readonly port: number | string;
      readonly sender: number;
    }
  | (End & { readonly kind: 'syn-ack' })
  | (End & { readonly kind: 'rst' })
  | (End & { readonly kind: 'keep-alive' })
  | (End & AckFields & { readonly kind: 'ack' })
  /** `at`: the sequence number, in bytes. `request`: the request of an HTTP response, for reports. */
  | (End &
      AckFields & {
        readonly kind: 'data';
        readonly at: number;
        readonly data: string;
        readonly request?: string;
      })
  | (End & AckFields & { readonly kind: 'fin'; readonly at: number })
  | Datagram;

/** A UDP datagram. `port`: the destination port; `sender`: the source port; `group`: the multicast group. */
export interface Datagram {
  readonly kind: 'datagram';
  readonly connection: 'udp';
  readonly port: number;
  readonly sender: number;
  readonly group?: string;
  readonly data: string;
}

/** The destination connection and side: a program can be connected to itself. */
interface End {
  readonly connection: string;
  readonly to: Side;
}

/** The end that has opened a connection, or the one that was listening. */
export type Side = 'client' | 'server';

/** The acknowledgement fields of a segment. */
interface AckFields {
  /** The acknowledgement number: bytes received in order. */
  readonly received: number;
  /** The receive window, in bytes. */
  readonly room: number;
}

/** Whether something that a node has sent is a segment. */
export function isSegment(payload: unknown): payload is Segment {
  return typeof payload === 'object' && payload !== null && 'connection' in payload && 'kind' in payload;
}
