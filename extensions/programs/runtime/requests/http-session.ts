import { CookieJar } from './cookie-jar.ts';
import { EarlierResponses, fieldOf } from './earlier-responses.ts';
import type { HttpRequest, HttpResponse } from './request-types.ts';
import { recordClaim } from '../../properties/audit/node-claims.ts';
import { warning } from '../../../../sim/checks/property/claim.ts';
import type { Claim } from '../../../../sim/index.ts';

/** The options of `httpClient` that configure its session: cookies, login and headers. */
export interface SessionOptions {
  readonly cookies?: boolean;
  readonly login?: HttpRequest;
  readonly headers?: Readonly<Record<string, string>>;
}

type Send = (request: HttpRequest) => Promise<Required<Pick<HttpResponse, 'status' | 'body'>>>;
type HeaderMap = Readonly<Record<string, string>>;

/** The fields in which common login endpoints return their token. */
const TOKEN_FIELDS = ['', 'data.', 'user.'].flatMap((within) =>
  ['access_token', 'accessToken', 'token', 'jwt'].map((name) => within + name),
);

/**
 * Validates the session options of `httpClient`, and applies their defaults. @throws {TypeError} if an option
 * has the wrong type
 */
export function validateSessionOptions({ cookies = true, login, headers }: SessionOptions): SessionOptions {
  if (typeof cookies !== 'boolean') throw new TypeError('httpClient: cookies must be true or false');
  if (login !== undefined && typeof (Object(login) as HttpRequest).url !== 'string')
    throw new TypeError(
      "httpClient: login must be a request, such as { url: 'http://api:8080/login', json: { … } }",
    );
  if (
    headers !== undefined &&
    (Object(headers) !== headers || Object.values(headers).some((value) => typeof value !== 'string'))
  )
    throw new TypeError(
      "httpClient: headers must map names to strings, such as { authorization: 'Bearer {token}' }",
    );
  return { cookies, ...(login && { login }), ...(headers && { headers }) };
}

/**
 * The cookie jar of each node, keyed by the node list of its world. Like a browser, a client keeps its
 * cookies across a crash.
 */
const jars = new WeakMap<readonly string[], Map<number, CookieJar>>();

/** The session for one start of a client. */
export function httpSessionOf(
  { nodes, self }: { readonly nodes: readonly string[]; readonly self: number },
  options: SessionOptions,
): HttpSession {
  const known = jars.get(nodes) ?? new Map<number, CookieJar>();
  const jar = known.get(self) ?? new CookieJar();
  jars.set(nodes, known.set(self, jar));
  return new HttpSession(options, options.cookies === false ? null : jar);
}

/** The cookies and the login of a client. */
export class HttpSession {
  readonly jar: CookieJar | null;
  private readonly options: SessionOptions;
  /**
   * The headers obtained from the login, which concurrent requests share; null if the client has to log in
   * first.
   */
  private login: Promise<HeaderMap> | null = null;
  /** Whether the login has returned a token, and the option `headers` has replaced it with constants. */
  private withholdsToken = false;

  constructor(options: SessionOptions, jar: CookieJar | null) {
    this.options = options;
    this.jar = jar;
  }

  /** Whether the session may add a token, a header or a cookie that the request does not replace with its own. */
  mayAuthenticate(request: HttpRequest): boolean {
    const { login, headers = login === undefined ? {} : { authorization: '' } } = this.options;
    const own = Object.keys(request.headers ?? {}).map((name) => name.toLowerCase());
    const added = [...Object.keys(headers), ...(this.jar?.isUsed === true ? ['cookie'] : [])];
    return added.some((name) => !own.includes(name.toLowerCase()));
  }

  /** Sends a request with the session's headers, after a login if one is due. */
  send(request: HttpRequest, send: Send): ReturnType<Send> {
    const { login, headers } = this.options;
    if (login !== undefined) return this.sendLoggedIn(login, request, send);
    return send(headers === undefined ? request : withHeaders(request, headers));
  }

  private async sendLoggedIn(login: HttpRequest, request: HttpRequest, send: Send): ReturnType<Send> {
    const attempt = (this.login ??= this.logIn(login, send));
    const forget = (): void => {
      if (this.login === attempt) this.login = null;
    };
    const headers = await attempt.catch((error: unknown) => {
      forget();
      throw error;
    });
    const response = await send(withHeaders(request, headers));
    if (response.status !== 401) return response;
    forget();
    if (this.withholdsToken && request.expectedStatus !== 401) recordClaim(withheldToken);
    return response;
  }

  private async logIn(login: HttpRequest, send: Send): Promise<HeaderMap> {
    const { status, body } = await send(login);
    if (status >= 400) throw new Error(`the login at ${login.url} got status ${status}`);
    const field = TOKEN_FIELDS.find((each) => typeof fieldOf(body, each) === 'string');
    const headers =
      this.options.headers ?? (field === undefined ? {} : { authorization: `Bearer {${field}}` });
    const stated = Object.values(this.options.headers ?? {});
    this.withholdsToken =
      field !== undefined && stated.length > 0 && !stated.some((value) => value.includes('{'));
    const fields = new EarlierResponses();
    fields.add(body);
    const missing = [...fields.valuesFor({ url: '', headers })].find(([, value]) => value === undefined);
    if (missing !== undefined) throw new Error(`the response of the login has no field '${missing[0]}'`);
    return fields.fill({ url: '', headers }).headers ?? {};
  }
}

/** Returns the status of the login whose failure has ended a request with this error, if one has. */
export function loginStatusIn(error: string): number | undefined {
  const status = /^the login at .* got status (\d+)$/.exec(error)?.[1];
  return status === undefined ? undefined : Number(status);
}

function withheldToken(node: string): Claim {
  const remedy = "To send both, add a header such as authorization: 'Bearer {token}'.";
  return warning(
    `the client ${node}`,
    "gets 401, and its option headers has replaced the login's token",
    remedy,
  );
}

/**
 * Adds default headers to a request. The request's own headers take precedence, because `fetch` keeps the
 * last value of each name.
 */
function withHeaders(request: HttpRequest, headers: HeaderMap): HttpRequest {
  return { ...request, headers: { ...headers, ...request.headers } };
}
