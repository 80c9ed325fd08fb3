import { expect, it } from 'vitest';
import { writeTree } from '../../../platform/testing/temporary-project.ts';
import type { CampaignRequest } from '../../backend/run-request.ts';
import { parseShardNumber, seedsOf, shardValue } from '../../backend/shard.ts';
import type { Host } from '../../host/host.ts';
import { CAMPAIGN, failingBackend, temporarySandbox, withoutTimes } from '../../testing/scripted-campaign.ts';
import { runCampaign } from '../campaign.ts';
import { groupShards } from './group-shards.ts';
import { mergeShards } from './merge-shards.ts';
import type { ShardContent } from './shard-file.ts';

function runShard(text: string, host: Host, rest: Partial<CampaignRequest> = {}, backend = failingBackend()) {
  const shard = shardValue(text, 1, rest.to ?? 24);
  return runCampaign({ ...CAMPAIGN, ...rest, shard, ...seedsOf(shard) }, host, backend);
}
const merged = (files: readonly string[], host: Host) =>
  mergeShards({ files, page: false, out: 'out' }, host);

it('gives the result of one machine, also if a shard was resumed', async () => {
  const sandbox = temporarySandbox();
  const host = sandbox.host();
  const backend = failingBackend();
  sandbox.onYield = () => void (backend.runs.length > 1 && sandbox.pressCtrlC());
  expect(await runShard('1/5', host, {}, backend)).toMatchObject({ isCutShort: true, shardFile: null });
  sandbox.onYield = () => {};
  const files: string[] = [];
  for (const number of [3, 1, 5, 2, 4])
    files.push((await runShard(`${number}/5`, host, { resume: true })).shardFile ?? '');
  const { summary } = await runCampaign(CAMPAIGN, temporarySandbox().host(), backend);
  for (const paths of [files, ['.']])
    expect(merged(paths, host).map((each) => withoutTimes(each.summary))).toEqual([withoutTimes(summary)]);
});

it('keeps the campaigns of gates apart, even if they have the same name', async () => {
  const host = temporarySandbox().host();
  for (const gate of [undefined, { name: 'ring', id: 'a' }, { name: 'ring', id: 'b' }])
    await runShard('1/1', host, { to: 1, ...(gate && { gate }) });
  expect(new Set(merged(['out'], host).map(({ gate }) => gate))).toEqual(new Set([null, 'ring', 'ring (2)']));
});

it.each([
  ['gone.json', 'cannot read gone.json'],
  ['empty', 'there is no shard file in empty'],
  ['bad', 'bad/a-10-of-12.json is not a shard file'],
])('refuses the path %s', (path, message) => {
  const host = temporarySandbox().host();
  writeTree(host.directory, { 'empty/a-1-of-2.json.bak': '', 'bad/a-10-of-12.json': '{}' });
  expect(() => merged([path], host)).toThrow(message);
});

it.each<[RegExp, object[]]>([
  [/merge takes the files/, []],
  [/^1 of 2 shards are missing: 2$/, [{}]],
  [/^ring: 10 of 11 .*, 10, 11$/, [{ shard: { number: 1, of: 11 }, gate: { name: 'ring' } }]],
  [/, 10, 11, …$/, [{ shard: { number: 1, of: 12 } }]],
  [/shard 1 of 2 is given twice: 0.json and 1.json/, [{}, { shard: { number: 1, of: 2 } }]],
  [/one campaign has 3 shards, the other 2/, [{}, { shard: { number: 2, of: 3 } }]],
  [/different builds/, [{}, { code: 'other' }]],
  [/--nodes was 5 for one, and not given for the other/, [{}, { options: { '--nodes': '5' } }]],
  [/the scenario or the system has changed/, [{}, { scenario: 'other' }]],
  [/LIMIT, which the system reads/, [{ inputs: { ONLY: 'a', LIMIT: 'a' } }, { inputs: { LIMIT: 'b' } }]],
])('refuses shards with %s', (message, changes) => {
  const parts = changes.map((change, at) => ({
    file: `${at}.json`,
    content: {
      shard: { number: at + 1, of: 2 },
      options: { '--nodes': null },
      ...change,
    } as object as ShardContent,
  }));
  expect(() => groupShards(parts)).toThrow(message);
});

it('accepts shards from 1/1 to 1000/1000, if each gets a seed', () => {
  expect(shardValue(' 1000 / 1000 ', 11, 1010)).toEqual({ number: 1000, of: 1000, from: 11, to: 1010 });
  expect(() => shardValue('1/3', 11, 12)).toThrow('more shards than there are seeds: 2');
  for (const text of ['0/2', '3/2', '1/1001', 'x1/2', '1/2x'])
    expect(() => parseShardNumber('--shard', text)).toThrow(text);
});
