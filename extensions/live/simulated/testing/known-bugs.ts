import { join } from 'node:path';
import { readMutants } from '../../../../runner/backend/mutant-catalogue.ts';
import type { Mutant } from '../../../../runner/backend/mutant-catalogue.ts';

/** The file of each system, by the folder of its known bugs. */
const SYSTEMS = {
  controller: 'controllers.ts',
  member: 'members.ts',
  'operated-controller': 'operated-controllers.ts',
  'operated-member': 'operated-members.ts',
};

/** A known bug that needs a rare theme names it, with the other settings that it needs. */
type AimedBug = Mutant & { readonly settings?: Readonly<Record<string, string | number>> };

/** The known bugs of all systems, each with the path of its system. */
export const KNOWN_BUGS = Object.entries(SYSTEMS).flatMap(([folder, system]) =>
  readMutants(join(import.meta.dirname, 'bugs', folder)).map((bug: AimedBug) => ({
    ...bug,
    system: join(import.meta.dirname, system),
  })),
);
