import type { ControllerRequest } from '../../../core/controller/index.ts';
import type { BadRequest } from './bad-request.ts';
import { misspelledParameter } from './misspelled-parameter.ts';

/** The largest key of the store. It is limited because keys index an array. */
const LARGEST_KEY = 9_999;

const WRITE_PARAMETERS = ['expected', 'session', 'sequence', 'cluster'] as const;

/** Converts an HTTP request to a controller request, or returns the error if it is invalid. */
export function requestFor(method: string, target: string, body: string): ControllerRequest | BadRequest {
  const { pathname, searchParams } = new URL(target, 'https://controller');
  const route = `${method} ${pathname}`;
  if (route === 'GET /controllers') return { kind: 'list-controllers', tag: 0 };
  if (route === 'GET /members') return { kind: 'list-members', tag: 0 };
  if (route === 'GET /leaderless') return { kind: 'list-episodes', tag: 0 };
  if (route === 'POST /sessions') return { kind: 'open-session', tag: 0 };
  const [, digits = ''] = /^\/store\/(\d{1,4})$/.exec(pathname) ?? [];
  if (digits === '') {
    return /^\/(controllers|members|sessions|leader|leaderless|init|metrics|backup)(\/|$)/.test(pathname)
      ? { status: 405, code: 'METHOD_NOT_ALLOWED', message: `${pathname} does not take ${method}` }
      : { status: 404, code: 'NOT_FOUND', message: `keys are /store/0 to /store/${LARGEST_KEY}` };
  }
  const key = Number(digits);
  if (method === 'GET') return { kind: 'read', tag: 0, query: { kind: 'get', key } };
  if (method !== 'PUT')
    return { status: 405, code: 'METHOD_NOT_ALLOWED', message: 'a key accepts GET and PUT' };
  return misspelledParameter(searchParams, WRITE_PARAMETERS) ?? writeFor(key, searchParams, body);
}

function writeFor(key: number, searchParams: URLSearchParams, body: string): ControllerRequest | BadRequest {
  const value = wholeNumber(body);
  const session = wholeNumber(searchParams.get('session') ?? '0');
  const sequence = wholeNumber(searchParams.get('sequence') ?? '0');
  const cluster = wholeNumber(searchParams.get('cluster') ?? '0');
  if (cluster === undefined)
    return { status: 400, code: 'INVALID_NUMBER', message: 'cluster is a whole number' };
  const expected = searchParams.get('expected');
  const before = expected === null || expected === 'null' ? null : wholeNumber(expected);
  if (value === undefined || session === undefined || sequence === undefined || before === undefined) {
    const message = 'the body, session, sequence and expected are whole numbers';
    return { status: 400, code: 'INVALID_NUMBER', message };
  }
  // A session opens at 0, so the cluster would take such a write for a retry, and acknowledge it without applying it.
  if (session !== 0 && sequence < 1)
    return { status: 400, code: 'INVALID_NUMBER', message: 'a write in a session needs a sequence from 1' };
  const command =
    expected === null
      ? ({ kind: 'put', key, value } as const)
      : ({ kind: 'cas', key, expected: before, value } as const);
  return { kind: 'command', tag: 0, session, sequence, command, ...(cluster !== 0 && { cluster }) };
}

function wholeNumber(text: string): number | undefined {
  const number = Number(text);
  return /^-?\d+$/.test(text.trim()) && Number.isSafeInteger(number) ? number : undefined;
}
