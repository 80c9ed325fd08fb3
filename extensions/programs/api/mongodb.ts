/* MongoDB's wire protocol and collections, for code that talks to a server outside the simulation. */

export { documentsOf, listCollections, partsOf } from '../databases/mongodb/collections.ts';
export { accessOf } from '../databases/mongodb/commands.ts';
export { MessageReader, bson, encodeCommand, parseMessage } from '../databases/mongodb/protocol.ts';
export type { Document } from '../databases/mongodb/protocol.ts';
export type { MongodbAdmin } from '../runtime/admin.ts';
