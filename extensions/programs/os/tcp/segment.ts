/**
 * The packets of the simulated network: TCP segments and UDP datagrams. Data is a latin1 string, so that traces show
 * HTTP as it is.
 */
export type Segment =
  /** A connection request. `sender` is the client's port. */
  | {
      readonly kind: 'syn';
      readonly connection: string;
      readonly port: number | string;
      readonly sender: number;
      /** The destination on the server's machine, unless that is its public address. */
      readonly address?: string;
    }
  | (End & { readonly kind: 'syn-ack' })
  | (End & { readonly kind: 'rst' })
  | (End & { readonly kind: 'keep-alive' })
  | (End & AckFields & { readonly kind: 'ack' })
  /**
   * A data segment. `at` is its sequence number, in bytes. If it starts an HTTP response, `request` is the
   * request line, for reports.
   */
  | (End &
      AckFields & {
        readonly kind: 'data';
        readonly at: number;
        readonly data: string;
        readonly request?: string;
      })
  | (End & AckFields & { readonly kind: 'fin'; readonly at: number })
  | Datagram;

/**
 * A UDP datagram from the port `sender` to the port `port`, addressed to the multicast `group` if there is
 * one.
 */
export interface Datagram {
  readonly kind: 'datagram';
  readonly connection: 'udp';
  readonly port: number;
  readonly sender: number;
  /** The destination on the receiver's machine, unless that is its public address. */
  readonly address?: string;
  readonly group?: string;
  readonly data: string;
}

/**
 * The fields that address a segment to a connection and one of its sides. The side is needed because a
 * program can connect to itself.
 */
interface End {
  readonly connection: string;
  readonly to: Side;
}

/** One side of a connection: the client opened it, and the server accepted it. */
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

/** The TCP payload of one Ethernet frame. */
export const FRAME_BYTES = 1448;
