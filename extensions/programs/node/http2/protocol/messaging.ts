import type { Field } from './header-block.ts';

/*
 * The rules of RFC 9113, section 8, for the fields of a message, as far as a sender can break them through the API of
 * Node or Go.
 */

/** Matches a value with a control character, or with white space at an end. */
const INVALID_VALUE = /[^\t -~\x80-\xff]|^[\t ]|[\t ]$/;
const VALID_PATH = /^[!-~\x80-\xff]+$/;

/** The value of the first field with this name. */
export function valueOf(fields: readonly Field[], name: string): string | undefined {
  return fields.find((field) => field.name === name)?.value;
}

/** The fields that reach the program. Node drops a regular field with an invalid value. */
export function validFields(fields: readonly Field[], isStrictAboutSpace: boolean): readonly Field[] {
  return fields.filter(
    ({ name, value }) =>
      name.startsWith(':') || !INVALID_VALUE.test(isStrictAboutSpace ? value : value.trim()),
  );
}

/** Whether the pseudo-headers of a request are complete and valid. */
export function isValidRequest(fields: readonly Field[], allowsProtocol: boolean): boolean {
  const pseudo = fields.filter(({ name }) => name.startsWith(':'));
  if (pseudo.some(({ name, value }) => name === ':status' || value === '' || INVALID_VALUE.test(value)))
    return false;
  const [method, path, protocol] = [':method', ':path', ':protocol'].map((name) => valueOf(fields, name));
  if (protocol !== undefined && !(allowsProtocol && method === 'CONNECT')) return false;
  if (path === undefined) return method === 'CONNECT';
  const needsSlash =
    /^https?$/i.test(valueOf(fields, ':scheme') ?? '') && !(method === 'OPTIONS' && path === '*');
  return VALID_PATH.test(path) && (!needsSlash || path.startsWith('/'));
}

/** The length that a message announces for its body, or null if any is allowed. `method` is that of the request. */
export function announcedLength(fields: readonly Field[], method: string | undefined): number | null {
  const [status, length] = [valueOf(fields, ':status'), valueOf(fields, 'content-length')];
  if (status !== undefined && (method === 'HEAD' || status === '204' || status === '304')) return 0;
  return length === undefined || method === 'CONNECT' ? null : Number(length);
}
