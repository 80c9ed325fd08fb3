/**
 * What programs send each other over the simulated network: segments of TCP connections. Bytes are texts with a character
 * for each byte, so that traces show HTTP as it is.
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
  | (End & Received & { readonly kind: 'ack' })
  /** `at`: how many bytes went before it. `request`: what an HTTP response answers, for reports. */
  | (End &
      Received & {
        readonly kind: 'data';
        readonly at: number;
        readonly data: string;
        readonly request?: string;
      })
  | (End & Received & { readonly kind: 'fin'; readonly at: number })
  | Datagram;

/** A message that travels alone. `port`: where it goes; `sender`: the port that it comes from; `group`: only its members take it. */
export interface Datagram {
  readonly kind: 'datagram';
  readonly connection: 'udp';
  readonly port: number;
  readonly sender: number;
  readonly group?: string;
  readonly data: string;
}

/** Which connection, and which end of it is meant: a program can be connected to itself. */
interface End {
  readonly connection: string;
  readonly to: Side;
}

/** The end that has opened a connection, or the one that was listening. */
export type Side = 'client' | 'server';

/** What the sender has received so far. */
interface Received {
  /** How many bytes, without gaps. */
  readonly received: number;
  /** How many more it has room for. */
  readonly room: number;
}

/** Whether something that a node has sent is a segment. */
export function isSegment(payload: unknown): payload is Segment {
  return typeof payload === 'object' && payload !== null && 'connection' in payload && 'kind' in payload;
}
