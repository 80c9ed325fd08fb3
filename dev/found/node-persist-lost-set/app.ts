import storage from 'node-persist';

await storage.init({ dir: 'data' });

export const set = (key: string, value: string): Promise<unknown> => storage.setItem(key, value);
export const get = (key: string): Promise<unknown> => storage.getItem(key);
