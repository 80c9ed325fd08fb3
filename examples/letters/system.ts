import { always, defineSystem, httpClient, program, redis } from 'lockstep';
import type { DefinedSystem, HttpResponse, ProgramRequest } from 'lockstep';

const bring: ProgramRequest[] = [{ url: 'http://office:8080/letters', json: { to: 'cem' } }];

/** The state that properties read from Redis: BullMQ's job counter. */
interface Letters {
  readonly accepted?: string | null;
}

/** Returns the post office system. `appendOnly` sets when Redis makes its writes durable. */
export function office(appendOnly: 'always' | false): DefinedSystem {
  return defineSystem({
    nodes: {
      redis: redis({ appendOnly, state: { accepted: 'GET bull:letters:id' } }),
      office: program('./office.ts', { restartAfter: '1s' }),
      postman: program('./postman.ts', { restartAfter: '1s' }),
      ann: httpClient(),
      bob: httpClient(),
    },
    requests: { ann: bring, bob: bring },
    faults: ['crash'],
    properties: [
      always<Letters, HttpResponse<{ letter: number }>>('an accepted letter is kept', (world) => {
        const { accepted } = world.state('redis') ?? {};
        if (accepted === undefined) return null;
        const letters = world.responses.flatMap(({ response }) => response.body?.letter ?? []);
        const lost = letters.find((letter) => letter > Number(accepted));
        return lost === undefined || { seen: `letter ${lost} is gone` };
      }),
    ],
  });
}

/** The post office with a Redis server that has no append-only file. */
export default office(false);
