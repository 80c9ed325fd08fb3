import { join } from 'node:path';
import { readMutants } from '../../../runner/backend/mutant-catalogue.ts';

/** The known bugs of both systems, each with the path of its system. */
export const KNOWN_BUGS = ['controller', 'member'].flatMap((role) =>
  readMutants(join(import.meta.dirname, 'bugs', role)).map((bug) => ({
    ...bug,
    system: join(import.meta.dirname, `${role}s.ts`),
  })),
);
