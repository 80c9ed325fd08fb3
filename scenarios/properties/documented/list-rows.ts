import type { ClusterData, Responses } from './observation.ts';

/** Returns the row of a node in a controller's list, if it has one. */
export function rowOf(responses: Responses | undefined, node: number): Responses['list'][number] | undefined {
  return responses?.list.find(({ id }) => id === node);
}

/** Returns whether a controller's list has a node as the member that has this data. */
export function isListedAs(
  responses: Responses | undefined,
  node: number,
  data: ClusterData | null,
): boolean {
  return data !== null && rowOf(responses, node)?.incarnation === data.incarnation;
}

/** Formats a status as `online` or `offline`. */
export function formatStatus(online: boolean): string {
  return online ? 'online' : 'offline';
}
