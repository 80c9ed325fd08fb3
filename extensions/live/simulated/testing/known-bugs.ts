import { join } from 'node:path';
import { readMutants } from '../../../../runner/backend/mutant-catalogue.ts';

/** The file of each system, by the folder of its known bugs. */
const SYSTEMS = {
  controller: 'controllers.ts',
  member: 'members.ts',
  'operated-controller': 'operated-controllers.ts',
  'operated-member': 'operated-members.ts',
};

/** The known bugs of all systems, each with the path of its system. */
export const KNOWN_BUGS = Object.entries(SYSTEMS).flatMap(([folder, system]) =>
  readMutants(join(import.meta.dirname, 'bugs', folder)).map((bug) => ({
    ...bug,
    system: join(import.meta.dirname, system),
  })),
);
