import { quoted } from '../diagnostics.ts';
import type { Diagnostics } from '../diagnostics.ts';
import { list } from '../keywords.ts';
import type { Server } from '../servers.ts';
import type { Argument } from '../values.ts';
import { isIpAddress, isWildcard, parseAddress } from './addresses.ts';
import { checkKeyword } from './check-keywords.ts';
import { HARMLESS_SERVER_OPTIONS } from './harmless.ts';

/** What a server's options depend on in the rest of the file. */
export interface ServerContext {
  readonly parsesHttp: boolean;
  readonly checksWithTls: boolean;
  /** Whether a server without `verify` verifies certificates. */
  readonly verifiesByDefault: boolean;
}

/** The options that other parts of the reader evaluate. */
const EVALUATED = list(
  'check check-ssl no-check-ssl disabled downinter fall fastinter init-addr inter on-marked-down rise ssl verify',
);

/** Reports each server that is not one controller of its own, and returns the number of controllers, or null if unknown. */
export function countControllers(servers: readonly Server[], diagnostics: Diagnostics): number | null {
  const names = new Map<string, string>();
  const taken = new Set<string>();
  for (const { keyword, name, address, options } of servers) {
    const target = parseAddress(address);
    const key = JSON.stringify(target);
    const first = names.get(key);
    const report = (text: string): void => diagnostics.defect(keyword, `the server ${quoted(name)} ${text}`);
    if (options.has('disabled')) report('is disabled, so nobody is served while its controller leads');
    else if (keyword.text === 'server-template')
      diagnostics.doubt(
        keyword,
        `the server ${quoted(name)} is a template, so DNS decides which controllers get a server`,
      );
    else if (target === null || isWildcard(target) || target.ports[0] !== target.ports[1])
      report(`has the address ${quoted(address)}, which is not a host and a port`);
    else if (first !== undefined)
      report(`has the same address as ${quoted(first)}, so a controller may have no server`);
    else if (taken.has(name)) report('has the name of an earlier one, which HAProxy refuses');
    else names.set(key, name);
    taken.add(name);
  }
  return names.size === servers.length ? names.size : null;
}

/** Reports the options of a server with which checks or clients may not reach its controller. */
export function checkServerOptions(server: Server, context: ServerContext, diagnostics: Diagnostics): void {
  const { keyword, options } = server;
  const verify = options.get('verify')?.value?.text;
  const verifies =
    (options.has('ssl') || options.has('check-ssl') || context.checksWithTls) &&
    (verify === undefined ? context.verifiesByDefault : verify !== 'none');
  if (verifies && options.has('ca-file'))
    diagnostics.warn(
      keyword,
      'certificates are not opened: those of the controllers must be valid, and signed by the `ca-file`',
    );
  else if (verifies)
    diagnostics.defect(
      keyword,
      'HAProxy refuses a server with TLS that has neither `ca-file` nor `verify none`',
    );
  for (const option of options.values()) {
    if (EVALUATED.includes(option.name)) continue;
    const doubt = doubtAbout(option, server, context.parsesHttp, verifies);
    const setting = quoted(`${option.name} ${option.value?.text ?? ''}`.trim());
    if (option.name.includes('send-proxy'))
      diagnostics.defect(
        option.keyword,
        `${setting} sends the PROXY protocol, which controllers do not speak`,
      );
    else if (doubt === undefined) checkKeyword(option, HARMLESS_SERVER_OPTIONS, diagnostics);
    else if (doubt !== null) diagnostics.doubt(option.keyword, `${setting} ${doubt}`);
  }
}

/** Returns the doubt about an option that depends on others, null if there is none, or undefined for any other option. */
function doubtAbout(
  { name, value }: Argument,
  { address, options }: Server,
  parsesHttp: boolean,
  verifies: boolean,
): string | null | undefined {
  const text = value?.text ?? '';
  // A certificate has the host as it is written.
  const [, host = '', port] = /^(?:ipv[46]@)?(.*):(\d+)$/.exec(address) ?? [];
  switch (name) {
    case 'addr':
    case 'port':
      return text === host || text === port
        ? null
        : 'sends checks to another address than clients, and Lockstep cannot tell what responds there';
    case 'alpn':
    case 'check-alpn': {
      // Without `check-alpn`, checks offer the protocols of `alpn`.
      const isUnderstood =
        name === 'alpn' && options.has('check-alpn') && parsesHttp && text === 'h2,http/1.1';
      return text === 'http/1.1' || isUnderstood
        ? null
        : 'lets the controller choose a protocol that the check or the client may not speak';
    }
    case 'sni':
    case 'check-sni':
    case 'verifyhost':
      if (!verifies) return null;
      if (text !== host && text !== `str(${host})`)
        return "requires a name that the controller's certificate may lack, because it is not the server's host";
      return isIpAddress(host)
        ? "is compared only with the names in the controller's certificate, and not with its IP addresses"
        : null;
    default:
      return undefined;
  }
}
