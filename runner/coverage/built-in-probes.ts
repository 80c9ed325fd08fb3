import { gunzipSync } from 'node:zlib';
import type { CodePoint } from '../../reports/index.ts';
import { Probes } from './probes.ts';

declare const __LOCKSTEP_CODE_POINTS__: string | undefined;

/** The probes of the built-in system's code. Only the bundle for `--coverage` has any (see `dev/bundle/`). */
export const BUILT_IN_PROBES: Probes | null =
  typeof __LOCKSTEP_CODE_POINTS__ === 'string'
    ? new Probes(
        JSON.parse(gunzipSync(Buffer.from(__LOCKSTEP_CODE_POINTS__, 'base64')).toString()) as CodePoint[],
      )
    : null;
