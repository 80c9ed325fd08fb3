/**
 * The TCP reset with which the host of a killed process refuses a connection, or ends an open one. A host that has lost
 * power sends nothing.
 */
export interface ConnectionRefused {
  readonly kind: 'connection-refused';
  /** The number with which the sender identified its request or health check. */
  readonly tag: number;
}

/** Returns the response of a killed member's host to a request of a client or the balancer. */
export function refusalOf({
  tag,
}: {
  readonly kind: string;
  readonly tag?: number;
}): ConnectionRefused | undefined {
  return tag === undefined ? undefined : { kind: 'connection-refused', tag };
}
