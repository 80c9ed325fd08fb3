import { quoted } from '../diagnostics.ts';
import type { Diagnostics } from '../diagnostics.ts';
import { directivesOf, isHttp } from '../directives.ts';
import type { Section } from '../sections.ts';
import { reportUnknown } from '../servers.ts';
import type { Server } from '../servers.ts';
import { parseAddress } from './addresses.ts';
import { checkDirectives, checkKeyword, redirectsPlainHttp } from './check-keywords.ts';
import { checkListeners } from './check-listeners.ts';
import { leadsTo } from './frontends.ts';
import type { Bind, Frontend } from './frontends.ts';
import { HARMLESS_BIND_OPTIONS, TLS_BIND_OPTIONS } from './harmless.ts';

/** The backend that leads to the controllers, with its servers. */
interface Destination {
  readonly section: Section;
  readonly servers: readonly Server[];
}

/**
 * Follows a client that speaks TLS from each `bind` that leads to a backend, to each server. It reports the hops
 * whose protocols do not match, and the directives on the way that are not known to be harmless. `frontends` is null if
 * the file has only backends.
 */
export function followClients(
  frontends: readonly Frontend[] | null,
  destination: Destination,
  diagnostics: Diagnostics,
): void {
  const { section: backend } = destination;
  const entrances = frontends?.filter((frontend) => leadsTo(frontend, backend)) ?? [];
  const isPassthrough = entrances.every(({ binds }) => binds.every(({ options }) => !options.has('ssl')));
  const traffic = { isPassthrough, parsesHttp: isHttp(backend) };
  checkDirectives(backend, traffic, diagnostics);
  if (frontends === null) {
    diagnostics.warn(
      backend.keyword,
      'the file has no frontend, so it is judged as if a plain TCP frontend used this backend',
    );
    checkProtocols(
      { keyword: backend.keyword, address: undefined, options: new Map() },
      destination,
      diagnostics,
    );
    return;
  }
  if (entrances.length === 0)
    diagnostics.defect(
      backend.keyword,
      `no client reaches the backend ${quoted(backend.name)}: no enabled frontend with a \`bind\` names it in \`default_backend\` or in a \`use_backend\` that applies`,
    );
  checkListeners(frontends, backend, destination.servers, diagnostics);
  for (const frontend of entrances) {
    checkDirectives(frontend.section, traffic, diagnostics);
    checkRoute(frontend, backend, diagnostics);
    for (const bind of frontend.binds) {
      if (!isPassthrough && isHttp(frontend.section) && !bind.options.has('ssl')) {
        if (!directivesOf(frontend.section).some(redirectsPlainHttp))
          diagnostics.warn(bind.keyword, 'this `bind` serves plain HTTP, and is not judged');
        continue;
      }
      checkBind(bind, isHttp(frontend.section), diagnostics);
      checkProtocols(bind, destination, diagnostics);
    }
  }
}

function checkRoute(
  { section, rules, fallback }: Frontend,
  backend: Section,
  diagnostics: Diagnostics,
): void {
  for (const { keyword, value, values } of rules)
    if (value?.text !== backend.name || fallback !== backend.name)
      diagnostics.doubt(
        keyword,
        `Lockstep cannot tell which clients meet the condition of ${quoted(`use_backend ${values}`)}`,
      );
  if (isHttp(section) && !isHttp(backend))
    diagnostics.defect(
      section.keyword,
      'HAProxy refuses a frontend in http mode whose backend is in tcp mode',
    );
}

function checkBind({ keyword, address, options }: Bind, parsesHttp: boolean, diagnostics: Diagnostics): void {
  const isKnown = (text: string): boolean => parseAddress(text) !== null || /^(?:unix@|\/)/.test(text);
  if (address?.unset !== undefined) reportUnknown(address, [], diagnostics);
  else if (!(address?.text ?? '').split(',').every(isKnown))
    diagnostics.doubt(
      keyword,
      `Lockstep cannot tell whether clients can connect to ${quoted(address?.text ?? '')}`,
    );
  if (options.has('ssl') && !options.has('crt') && !options.has('crt-list'))
    diagnostics.defect(keyword, 'a `bind` with `ssl` needs a certificate: add `crt FILE`');
  for (const option of options.values()) {
    const protocols = option.value?.text ?? '';
    // In tcp mode, the server would not learn that the client has chosen HTTP/2.
    const isAgreed = protocols === 'http/1.1' || (parsesHttp && protocols.split(',').includes('http/1.1'));
    if (!options.has('ssl') && TLS_BIND_OPTIONS.includes(option.name))
      diagnostics.warn(option.keyword, `\`${option.name}\` has no effect on a \`bind\` without \`ssl\``);
    else if (option.name === 'accept-proxy')
      diagnostics.doubt(
        option.keyword,
        '`accept-proxy` refuses clients, unless another proxy in front sends the PROXY protocol',
      );
    else if (option.name !== 'ssl' && !(option.name === 'alpn' && isAgreed))
      checkKeyword(option, HARMLESS_BIND_OPTIONS, diagnostics);
  }
}

/** A controller must get exactly one layer of TLS, and HAProxy can parse HTTP only between two. */
function checkProtocols(bind: Bind, { section, servers }: Destination, diagnostics: Diagnostics): void {
  const endsTls = bind.options.has('ssl');
  const needsPlainText = isHttp(section);
  if (endsTls)
    diagnostics.warn(
      bind.keyword,
      'TLS ends at HAProxy, so controllers do not see the certificates of clients: one that requires a certificate responds with 401, unless the `server` has a `crt`',
    );
  else if (needsPlainText)
    diagnostics.defect(
      bind.keyword,
      "in http mode, HAProxy cannot read a client's TLS without a frontend that has `bind … ssl crt FILE`",
    );
  for (const { keyword, name, options } of servers) {
    if (options.has('ssl') === (endsTls || needsPlainText)) continue;
    const cause = options.has('ssl')
      ? "`ssl` wraps the client's TLS in a second layer; to encrypt only the check, write `check-ssl`"
      : 'HAProxy sends it plain text, but controllers require TLS; add `ssl` to the server';
    diagnostics.defect(keyword, `no client reaches ${quoted(name)}: ${cause}`);
  }
}
