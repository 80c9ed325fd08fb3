import { createStorage } from 'unstorage';
import fsDriver from 'unstorage/drivers/fs';

const storage = createStorage({ driver: fsDriver({ base: 'data' }) });

export const set = (key: string, value: string): Promise<unknown> => storage.setItem(key, { value });
export const get = async (key: string): Promise<unknown> =>
  (await storage.getItem<{ value: string }>(key))?.value;
