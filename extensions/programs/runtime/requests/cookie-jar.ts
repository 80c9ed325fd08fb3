interface Cookie {
  readonly name: string;
  readonly value: string;
  readonly domain: string;
  /** Whether the cookie is also sent to subdomains. */
  readonly hasSubdomains: boolean;
  readonly path: string;
  readonly isSecure: boolean;
  /** The cookie's expiry time, in milliseconds since the Unix epoch. */
  readonly expires: number;
}

/** The cookies of one client, by the rules of RFC 6265, on the simulated clock. */
export class CookieJar {
  private readonly cookies = new Map<string, Cookie>();

  /** Whether the jar has ever stored a cookie. */
  get isUsed(): boolean {
    return this.cookies.size > 0;
  }

  /** Stores the cookie from a `Set-Cookie` header. `now` is in milliseconds since the Unix epoch. */
  store(header: string, url: URL, now: number): void {
    const [pair = '', ...rest] = header.split(';');
    const [name, value] = splitPair(pair);
    if (name === '' || !pair.includes('=')) return;
    const attributes = new Map(rest.map(splitPair).map(([key, text]) => [key.toLowerCase(), text]));
    const domain = attributes.get('domain')?.replace(/^\./, '').toLowerCase() ?? '';
    if (domain !== '' && !domainMatches(url.hostname, domain)) return;
    const pathAttribute = attributes.get('path') ?? '';
    const cookie = {
      name,
      value,
      domain: domain || url.hostname,
      hasSubdomains: domain !== '',
      path: pathAttribute.startsWith('/') ? pathAttribute : url.pathname.replace(/\/[^/]*$/, '') || '/',
      isSecure: attributes.has('secure'),
      expires: expiryOf(attributes, now),
    };
    this.cookies.set(JSON.stringify([cookie.domain, cookie.path, name]), cookie);
  }

  /** Returns the `Cookie` header for a request, or an empty string if no cookie applies. */
  headerFor({ hostname, pathname, protocol }: URL, now: number): string {
    if (this.cookies.size === 0) return '';
    return [...this.cookies.values()]
      .filter(({ domain, hasSubdomains }) =>
        hasSubdomains ? domainMatches(hostname, domain) : hostname === domain,
      )
      .filter(({ path }) => pathname === path || pathname.startsWith(path.endsWith('/') ? path : `${path}/`))
      .filter(({ isSecure, expires }) => expires > now && (!isSecure || protocol === 'https:'))
      .sort((a, b) => b.path.length - a.path.length)
      .map(({ name, value }) => `${name}=${value}`)
      .join('; ');
  }
}

function splitPair(pair: string): readonly [string, string] {
  const [name = '', ...value] = pair.split('=');
  return [name.trim(), value.join('=').trim()];
}

function domainMatches(host: string, domain: string): boolean {
  return host === domain || host.endsWith(`.${domain}`);
}

function expiryOf(attributes: ReadonlyMap<string, string>, now: number): number {
  const maxAge = attributes.get('max-age') ?? '';
  if (/^-?\d+$/.test(maxAge)) return now + 1000 * Number(maxAge);
  // Without a zone, the date would be read in that of the real machine.
  const expires = Date.parse(`${attributes.get('expires')?.replace(/\s*(?:GMT|UTC)$/, '') ?? ''} GMT`);
  return Number.isNaN(expires) ? Infinity : expires;
}
