import { jetStream } from './system.ts';

/** The same outages, but each server syncs a message before it acknowledges it. */
export default jetStream({ syncInterval: 'always', only: 'powerOutage' });
