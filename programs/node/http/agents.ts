import type { Agent } from 'node:http';
import { ClientPool } from './client/client-pool.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import { newAgent } from './http.ts';
import { newSecureAgent } from './https.ts';

/** The connections of a program's HTTP clients: those of `node:http`, and those of `fetch`. */
export class Agents {
  readonly fetch: ClientPool;
  private httpAgent: Agent | null = null;
  private httpsAgent: Agent | null = null;

  constructor(kernel: Kernel) {
    this.fetch = new ClientPool(kernel);
  }

  /** `http.globalAgent`. */
  get global(): Agent {
    return (this.httpAgent ??= newAgent());
  }

  set global(agent: Agent) {
    this.httpAgent = agent;
  }

  /** `https.globalAgent`. */
  get secure(): Agent {
    return (this.httpsAgent ??= newSecureAgent());
  }

  set secure(agent: Agent) {
    this.httpsAgent = agent;
  }
}
