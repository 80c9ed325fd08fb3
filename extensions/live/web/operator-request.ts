import type { ControllerRequest } from '../../../core/controller/index.ts';
import { nodeNumber } from '../identity/node-number.ts';
import type { BadRequest } from './bad-request.ts';
import { misspelledParameter } from './misspelled-parameter.ts';

/**
 * An operator's request to add the controller at an address. Its node id is known only once it is connected.
 */
interface Addition {
  readonly kind: 'add';
  readonly address: string;
  readonly suffrage: 'voter' | 'learner';
}

/** A request that only an operator may make. */
export type OperatorRequest = ControllerRequest | Addition | { readonly kind: 'backup' };

/** Converts an HTTP request to an operator's request, or returns null if it is not one. */
export function operatorRequestFor(method: string, target: string): OperatorRequest | BadRequest | null {
  const { pathname, searchParams } = new URL(target, 'https://controller');
  const suffrage = (pathname.startsWith('/members') ? searchParams.get('as') : null) ?? 'voter';
  if (suffrage !== 'voter' && suffrage !== 'learner')
    return { status: 400, code: 'INVALID_ROLE', message: 'as is voter or learner' };
  const [, path = '', id] = /^(\/[a-z]+)(?:\/([A-Za-z0-9._-]+))?$/.exec(pathname) ?? [];
  const node = id === undefined ? null : nodeNumber(id);
  switch (`${method} ${path}${node === null ? '' : '/ID'}`) {
    case 'GET /backup':
      return { kind: 'backup' };
    case 'POST /init':
      return { kind: 'init' };
    case 'POST /members':
      return (
        misspelledParameter(searchParams, ['address', 'as']) ?? {
          kind: 'add',
          address: searchParams.get('address') ?? '',
          suffrage,
        }
      );
    case 'DELETE /members/ID':
      return { kind: 'operate', tag: 0, wish: { verb: 'remove', node: Number(node) } };
    case 'PATCH /members/ID':
      return (
        misspelledParameter(searchParams, ['as']) ?? {
          kind: 'operate',
          tag: 0,
          wish: { verb: 'set-suffrage', node: Number(node), suffrage },
        }
      );
    case 'POST /leader': {
      const to = searchParams.get('to');
      const leader = to === null ? null : nodeNumber(to);
      return (
        misspelledParameter(searchParams, ['to']) ?? {
          kind: 'operate',
          tag: 0,
          wish: { verb: 'transfer-leadership', to: leader },
        }
      );
    }
    default:
      return null;
  }
}

/** Returns the controller names that occur in the URL of an operator's request. */
export function namedIn(target: string): readonly string[] {
  const { pathname, searchParams } = new URL(target, 'https://controller');
  const [, id] = /^\/members\/([^/]+)$/.exec(pathname) ?? [];
  return [id, searchParams.get('to')].filter((each) => typeof each === 'string');
}
