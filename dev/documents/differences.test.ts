import { join } from 'node:path';
import { expect, it } from 'vitest';
import { DIFFERENCES } from '../../scenarios/input/settings/openziti-differences.ts';
import type { Difference } from '../../scenarios/input/settings/openziti-differences.ts';
import { formatted } from '../lint/testing/format.ts';

const PAGE = join(import.meta.dirname, '../../docs/cluster/openziti.md');

const HEAD = `<!-- Generated from the source; do not edit. To renew: npx vitest run dev/documents/differences --update -->

# Differences from OpenZiti

Lockstep's [controllers](controllers.md) are a model of the part of OpenZiti's controllers that forms a cluster. They run none of OpenZiti's code, so a run that passes says nothing about a bug in that code.

## What is not modelled

- Routers, their control channels and their copy of the data model, and all links, circuits and terminators.
- The data model and its database: identities, services, policies, sessions and migrations. The model replicates a store of integers instead.
- The APIs for clients and for management, with enrolment and authentication, and the API addresses that controllers exchange.
- Connections between controllers, TLS and certificates. The model's messages need no connection.
- Backups, restores, the recovery from a lost quorum, and clusters of mixed versions.

Lockstep's [real controller](../real-machines/live.md) has connections, backups and recoveries of its own design, and [is simulated with them](../../extensions/live/simulated/README.md).

## What differs

Every row describes OpenZiti at its commit 804f55ab of 22 August 2026, on the way to version 2.1, with hashicorp/raft 1.7.3. Most come from reading that source. No release was compared, and some lack what a row names: \`preferredLeader\` and the settings of the dialer are not in 1.6.7, and \`nonMemberGrace\` and \`raftConnCount\` are not in 2.0.0.

The last column says when Lockstep reports one, which never changes a verdict. \`check-config\` and \`--config\` report those that concern your file, and \`--verbose\` those that concern a run.

| subject | OpenZiti | Lockstep | reported when |
| - | - | - | - |`;

function rowOf({ subject, openziti, lockstep, keys, inFiles, inRuns }: Difference): string {
  const withKeys = keys && `a file has ${keys.map((key) => `\`${key}\``).join(', ')}`;
  const reported = [inRuns, inFiles, withKeys].filter((each) => each !== undefined).join('; ');
  return `| ${subject} | ${openziti} | ${lockstep} | ${reported === '' ? '–' : reported} |`;
}

it('the manual lists each difference from OpenZiti; `-u` updates its page', async () => {
  const page = [HEAD, ...Object.values(DIFFERENCES).map(rowOf), ''].join('\n');
  await expect(await formatted(PAGE, page)).toMatchFileSnapshot(PAGE);
});
