import { expect, it } from 'vitest';
import { DOCKER_OPTIONS, explainViewErrors, remedyFor } from './no-view-error.ts';

const APPARMOR = '/proc/sys/kernel/apparmor_restrict_unprivileged_userns';

it.each([
  ['darwin', {}, `docker run --rm -it ${DOCKER_OPTIONS} -v`],
  ['linux', { [APPARMOR]: '1\n' }, ': sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0'],
  ['linux', { '/proc/sys/user/max_user_namespaces': '0\n' }, '-w user.max_user_namespaces=15000'],
  ['linux', { '/.dockerenv': '', [APPARMOR]: '0\n' }, `: docker run ${DOCKER_OPTIONS}`],
  ['linux', { '/.dockerenv': '', [APPARMOR]: '1\n' }, `userns=0 && docker run ${DOCKER_OPTIONS}`],
  ['linux', {}, 'It needs Linux 5.12'],
])('names the remedy on %s with %j', (platform, files: Partial<Record<string, string>>, remedy) => {
  expect(remedyFor(platform, (path) => files[path] ?? null)).toContain(remedy);
});

it.each([
  ["EOVERFLOW: value too large for defined data type, open 'a'", ['chown']],
  ["mv: cannot move 'a': Invalid cross-device link", ['EXDEV']],
  ['ENOENT', []],
])('explains the output %j', (output, words) => {
  expect(explainViewErrors(output)).toEqual(words.map((word): unknown => expect.stringContaining(word)));
});
