import { always, defineSystem, httpClient, migration, postgres, program } from 'lockstep';
import type { DefinedSystem, DeploymentSteps, HttpResponse, ProgramRequest } from 'lockstep';

type Answer = HttpResponse<{ readonly id?: number; readonly name?: string | null; readonly error?: string }>;

const env = { DATABASE_URL: 'postgres://crm@db/crm' };

const requests = (name: string): ProgramRequest[] =>
  ['a', 'b'].flatMap((server) => [
    { url: `http://${server}:8080/customers/${name}`, method: 'POST' },
    { url: `http://${server}:8080/customers/{id}` },
  ]);

/** Returns two servers that migrate from the column `name` to `full_name` while serving requests. */
export function renaming(deployment: DeploymentSteps): DefinedSystem {
  return defineSystem({
    nodes: {
      db: postgres({ schema: './schema.sql' }),
      a: program('./server.ts', { next: './next/server.ts', env }),
      b: program('./server.ts', { next: './next/server.ts', env }),
      expand: migration('./expand.sql', { env }),
      contract: migration('./contract.sql', { env }),
      ann: httpClient(),
    },
    deployment,
    requests: { ann: requests('ann') },
    properties: [
      always<unknown, Answer>('each statement fits the schema', ({ responses }) => {
        const failed = responses.find(({ response }) => response.status === 500)?.response;
        return failed === undefined || { seen: `${failed.method} ${failed.url}: ${failed.body?.error}` };
      }),
      always<unknown, Answer>('each customer has a name', ({ responses }) => {
        const nameless = responses.find(({ response }) => response.body?.name === null)?.response;
        return nameless === undefined || { seen: `${nameless.url} has no name` };
      }),
    ],
  });
}

/** The correct order, which drops the old column only after both servers are upgraded. */
export const RIGHT_ORDER: DeploymentSteps = ['expand', ['a', 'b'], 'contract'];

/** The faulty deployment, which runs all migrations before it upgrades the servers. */
export default renaming(['expand', 'contract', ['a', 'b']]);
