import { StateFile } from '../../storage/state-file.ts';
import { durableChanges } from '../durable-changes.ts';
import { lastIndexOf, memberImages } from './member-images.ts';

const file = await StateFile.open({
  path: '/data/of/ctrl1/controller.state',
  owner: 'ctrl1',
  changes: durableChanges,
  shortest: 4000,
});
const { image: found } = file;

/**
 * The last log index that this program found on disk at its start, and the last one whose save has completed.
 */
export const indexes = { found: found === null ? 0 : lastIndexOf(found), acknowledged: 0 };

for (const image of memberImages(Number(process.env['WRITES']), found)) {
  await file.save(image);
  indexes.acknowledged = lastIndexOf(image);
}
