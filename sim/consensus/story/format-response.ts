import { shorten, shown } from '../members/member-reader.ts';

/** Formats a response without the request, which the response of a program repeats. */
export function formatResponse(response: unknown): string {
  const fields = Object(response) as Readonly<Record<string, unknown>>;
  const { url, status = 'error', body, error, result } = fields;
  if (url === undefined) return 'result' in fields && result === undefined ? 'done' : shown(response);
  const content = body ?? error ?? '';
  return shorten(`${String(status)} ${typeof content === 'string' ? content : shown(content)}`.trim());
}
