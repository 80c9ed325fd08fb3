import { quoted } from '../diagnostics.ts';
import type { Diagnostics } from '../diagnostics.ts';
import type { Section } from '../sections.ts';
import type { Server } from '../servers.ts';
import { isIpAddress, parseAddress } from './addresses.ts';

/** Reports the servers that may get no address from their host name (section 5.3 of HAProxy's manual). */
export function checkResolvers(
  servers: readonly Server[],
  sections: readonly Section[],
  diagnostics: Diagnostics,
): void {
  const sectionsByName = new Map(
    sections.filter(({ keyword }) => keyword.text === 'resolvers').map((each) => [each.name, each]),
  );
  const serversByHost = new Map<string, string>();
  for (const server of servers) {
    const { keyword, name, options } = server;
    const resolvers = options.get('resolvers');
    const resolversName = resolvers?.value?.text ?? '';
    const section = sectionsByName.get(resolversName);
    // HAProxy builds the section `default` from the machine's resolv.conf.
    if (resolvers !== undefined && section === undefined && resolversName !== 'default')
      diagnostics.defect(
        resolvers.keyword,
        `HAProxy does not start, because there is no section ${quoted(`resolvers ${resolversName}`)}`,
      );
    const host = parseAddress(server.address)?.host;
    if (host === undefined || isIpAddress(server.address.replace(/:[^:]*$/, ''))) continue;
    checkFirstAddress(server, diagnostics);
    if (resolvers === undefined) continue;
    if (section?.statements.some(([{ text }]) => NAME_SERVERS.includes(text)) === false)
      diagnostics.doubt(
        section.keyword,
        `${quoted(`resolvers ${resolversName}`)} has no name server, so its servers may get or keep no address`,
      );
    const first = serversByHost.get(host);
    if (first === undefined) serversByHost.set(host, name);
    else if (options.get('resolve-opts')?.value?.text.split(',').includes('allow-dup-ip') !== true)
      diagnostics.doubt(
        keyword,
        `${quoted(name)} has the host of ${quoted(first)}, and gets no address if that host has only one, unless it has \`resolve-opts allow-dup-ip\``,
      );
  }
}

const NAME_SERVERS = ['nameserver', 'parse-resolv-conf'];

/** Checks the methods of `init-addr`, of which HAProxy uses the first that succeeds. */
function checkFirstAddress({ options }: Server, diagnostics: Diagnostics): void {
  const option = options.get('init-addr');
  if (option === undefined) return;
  const text = option.value?.text ?? '';
  const setting = quoted(`init-addr ${text}`);
  const methods = text.split(',');
  // `last` succeeds only with a file of server states.
  const first = methods.find((method) => method !== 'last');
  if (!methods.every((method) => ['last', 'libc', 'none'].includes(method) || isIpAddress(method)))
    diagnostics.defect(option.keyword, `HAProxy refuses ${setting}`);
  else if (first === undefined)
    diagnostics.doubt(option.keyword, `with ${setting}, HAProxy starts only if a state file has the address`);
  else if (first === 'libc' || options.has('resolvers')) return;
  else if (first === 'none')
    diagnostics.defect(option.keyword, `with ${setting} and no \`resolvers\`, the host is never looked up`);
  else
    diagnostics.doubt(option.keyword, `with ${setting} and no \`resolvers\`, that address replaces the host`);
}
