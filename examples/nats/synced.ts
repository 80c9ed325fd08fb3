import { jetStream } from './system.ts';

/** A server syncs each message before it acknowledges it. */
export default jetStream({ syncInterval: 'always' });
