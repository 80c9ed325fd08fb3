import { FileSystemCache } from 'file-system-cache';

const cache = new FileSystemCache({ basePath: 'cache' });

export const set = (key: string, value: string): Promise<unknown> => cache.set(key, value);
export const get = (key: string): Promise<unknown> => cache.get(key);
