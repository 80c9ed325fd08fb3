import { SECOND } from '../../../sim/index.ts';
import { cookiesOf, cookiesSetBy } from '../flow/logins.ts';
import type { StepRequest } from '../flow/step.ts';
import { sendRequest, setCookieHeaders } from './http-client.ts';
import type { Scheduler } from './scheduler.ts';
import type { Services } from './services.ts';

const LOGIN_TIMEOUT = 30 * SECOND;

const nameOf = (cookie: string): string => cookie.replace(/=.*/s, '');

/** The sessions that the running service keeps in its memory, for requests that have a `login`. */
export class Sessions {
  /** By login request. */
  private readonly cookies = new Map<string, readonly string[]>();
  private readonly services: Services;

  constructor(services: Services) {
    this.services = services;
  }

  /** Sends the login of each request that has no session yet. Returns whether it sent any. */
  async open(scheduler: Scheduler, requests: readonly StepRequest[]): Promise<boolean> {
    const known = this.cookies.size;
    for (const { login } of requests) {
      const key = JSON.stringify(login);
      if (login === undefined || this.cookies.has(key)) continue;
      const endpoint = this.services.endpoint(scheduler, login.host);
      const close = sendRequest(scheduler.program.kernel, endpoint, login, (response) => {
        this.cookies.set(key, cookiesSetBy(setCookieHeaders(response)));
        scheduler.changed();
      });
      await scheduler.until(() => this.cookies.has(key), LOGIN_TIMEOUT);
      close();
    }
    return this.cookies.size > known;
  }

  /** The request with the cookies of its current session. */
  apply(request: StepRequest): StepRequest {
    const fresh = this.cookies.get(JSON.stringify(request.login));
    if (fresh === undefined) return request;
    const cookies = cookiesOf(request).map(
      (cookie) => fresh.findLast((each) => nameOf(each) === nameOf(cookie)) ?? cookie,
    );
    return { ...request, headers: { ...request.headers, cookie: cookies.join('; ') } };
  }

  /** Forgets all sessions. */
  clear(): void {
    this.cookies.clear();
  }
}
