import { expect, it } from 'vitest';
import { PEERS, checkPeer } from './peer-packages.ts';

it.each([
  ['gates', ['2.1.0', '3.0.0', '4.1.12', '5.0.0-beta.1'], ['1.6.1', '2.0.5', '6.0.0']],
  ['arbitraries', ['3.20.0', '4.0.0', '5.0.1'], ['2.25.0', '3.3.0', '6.0.0']],
  ['redis', ['5.56.0', '5.100.1', '6.0.0'], ['4.18.2', '5.8.0', '7.0.0']],
  ['postgres', ['6.7.0', '6.10.0'], ['5.81.6', '6.6.9']],
] as const)('the version check for %s accepts %j, and rejects %j', (feature, supported, refused) => {
  const { name } = PEERS[feature];
  for (const version of supported) expect(() => checkPeer(PEERS[feature], version)).not.toThrow();
  for (const version of refused)
    expect(() => checkPeer(PEERS[feature], version)).toThrow(`found ${name} ${version}`);
});

it('reads the version of the installed package, and names the supported versions in its error', () => {
  for (const requirement of Object.values(PEERS)) {
    expect(() => checkPeer(requirement)).not.toThrow();
    expect(() => checkPeer({ ...requirement, min: [0, 1], maxMajor: 1 })).toThrow(
      new RegExp(
        `needs ${requirement.name} 0\\.1 to 1\\.x, and found ${requirement.name} \\d+\\.\\d+\\.\\d+`,
      ),
    );
  }
});
