import { SECOND } from '../../../../../sim/index.ts';
import { cookiesOf, cookiesSetBy } from '../../flow/logins.ts';
import type { StepRequest } from '../../flow/step.ts';
import { sendRequest, setCookieHeaders } from './http-client.ts';
import type { Sessions, WholeResponse } from '../lab.ts';
import type { Scheduler } from './scheduler.ts';
import type { Services } from './services.ts';

const LOGIN_TIMEOUT = 30 * SECOND;

const nameOf = (cookie: string): string => cookie.replace(/=.*/s, '');

/** The sessions that the running service keeps in its memory, for requests that have a `login`. */
export class SimulatedSessions implements Sessions {
  /** The responses to logins, keyed by the JSON of the login request. */
  private readonly responses = new Map<string, WholeResponse>();
  private readonly services: Services;
  private readonly scheduler: () => Scheduler;

  constructor(services: Services, scheduler: () => Scheduler) {
    this.scheduler = scheduler;
    this.services = services;
  }

  async open(requests: readonly StepRequest[]): Promise<boolean> {
    const scheduler = this.scheduler();
    const known = this.responses.size;
    for (const { login } of requests) {
      const key = JSON.stringify(login);
      if (login === undefined || this.responses.has(key)) continue;
      const endpoint = this.services.endpoint(scheduler, login.host);
      const close = sendRequest(scheduler.program.kernel, endpoint, login, (response) => {
        this.responses.set(key, response);
        scheduler.notify();
      });
      await scheduler.waitUntil(() => this.responses.has(key), LOGIN_TIMEOUT);
      close();
    }
    return this.responses.size > known;
  }

  /** Returns the request with its cookies replaced by those of the current session. */
  apply(request: StepRequest): StepRequest {
    const response = this.responses.get(JSON.stringify(request.login));
    if (response === undefined) return request;
    const fresh = cookiesSetBy(setCookieHeaders(response));
    const cookies = cookiesOf(request).map(
      (cookie) => fresh.findLast((each) => nameOf(each) === nameOf(cookie)) ?? cookie,
    );
    return { ...request, headers: { ...request.headers, cookie: cookies.join('; ') } };
  }

  failedLoginOf({ login }: StepRequest): number | null {
    const response = this.responses.get(JSON.stringify(login));
    return response === undefined || setCookieHeaders(response).length > 0 ? null : response.status;
  }

  clear(): void {
    this.responses.clear();
  }
}
