import { mkdirSync } from 'node:fs';

/** A migration that takes a second. With `AGAIN`, it can be repeated. */
export const run = async (): Promise<void> => {
  console.log('begins');
  mkdirSync('orders', { recursive: process.env['AGAIN'] === 'yes' });
  await new Promise((resolve) => setTimeout(resolve, 1000));
};

await run();
