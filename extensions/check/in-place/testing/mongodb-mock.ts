import { MessageReader, bson, encodeCommand, parseMessage } from '../../../programs/api/mongodb.ts';
import type { Document } from '../../../programs/api/mongodb.ts';
import { recordingServer } from './recording-server.ts';

/** A collection, or a view if its options have `viewOn`. */
export interface MockCollection {
  readonly options: Document;
  /** The indexes other than that of `_id`. */
  indexes: readonly Document[];
  documents: readonly Document[];
}

export const cursorOver = (firstBatch: readonly unknown[]): Document => ({
  cursor: { id: bson().Long.ZERO, firstBatch },
});
export const failure = (errmsg: string): Document => ({ ok: 0, errmsg });

/** The part of MongoDB that copies and restores use. A document violates a validator if it has the field `invalid`. */
export class MongodbMock {
  /** The collections, by `database.name`. */
  readonly collections: Record<string, MockCollection>;
  readonly commands: Document[] = [];
  /** Replaces the response to some commands. */
  override: (command: Document) => Document | false = () => false;

  constructor(collections: Record<string, MockCollection>) {
    this.collections = structuredClone(collections);
  }

  /** Listens on a loopback port until the end of the test. */
  async listen({ needsLogin = false } = {}): Promise<number> {
    const { port } = await recordingServer((socket) => {
      const reader = new MessageReader();
      let isLoggedIn = !needsLogin;
      socket.on('data', (data) => {
        for (const frame of reader.frames(data)) {
          const command = parseMessage(frame)?.body ?? {};
          this.commands.push(command);
          isLoggedIn ||= 'saslStart' in command;
          const response =
            isLoggedIn || 'hello' in command
              ? this.override(command) || this.run(command)
              : failure('no login');
          socket.write(encodeCommand({ ok: 1, ...response }));
        }
      });
    });
    return port;
  }

  private run({ $db, ...command }: Document): Document {
    const { collections } = this;
    const [[verb, name] = [], ...options] = Object.entries(command);
    const prefix = `${String($db)}.`;
    const namespace = prefix + String(name);
    const own = Object.entries(collections).flatMap(([key, each]) =>
      key.startsWith(prefix) ? { ...each, key, name: key.slice(prefix.length) } : [],
    );
    if (verb === 'listDatabases')
      return { databases: Object.keys(collections).map((key) => ({ name: key.split('.')[0] })) };
    if (verb === 'listCollections')
      return cursorOver(
        own.map((each) => ({
          name: each.name,
          options: each.options,
          type: 'viewOn' in each.options ? 'view' : 'collection',
        })),
      );
    if (verb === 'dbHash')
      return {
        collections: Object.fromEntries(own.map((each) => [each.name, JSON.stringify(each.documents)])),
      };
    if (verb === 'create')
      collections[namespace] = { options: Object.fromEntries(options), indexes: [], documents: [] };
    for (const { key } of own)
      if (verb === 'dropDatabase' || (verb === 'drop' && key === namespace))
        Reflect.deleteProperty(collections, key);
    const collection = collections[namespace];
    return collection === undefined ? cursorOver([]) : runOn(collection, command);
  }
}

function runOn(collection: MockCollection, command: Document): Document {
  const { options, indexes, documents } = collection;
  const [verb] = Object.keys(command);
  const items = (command['documents'] ?? command['indexes'] ?? command['deletes']) as
    | readonly Document[]
    | undefined;
  if (items?.length === 0) return failure('the batch is empty');
  if (items?.some((each) => 'invalid' in each) === true && command['bypassDocumentValidation'] !== true)
    return { writeErrors: [{ errmsg: 'Document failed validation' }] };
  if (verb === 'find')
    return cursorOver(documents.filter((each) => !('filter' in command) || 'invalid' in each));
  if (verb === 'listIndexes')
    return 'viewOn' in options ? failure('it is a view') : cursorOver([{ name: '_id_' }, ...indexes]);
  if (verb === 'insert') collection.documents = documents.concat(items ?? []);
  if (verb === 'createIndexes') collection.indexes = indexes.concat(items ?? []);
  if (verb === 'dropIndexes') collection.indexes = indexes.filter(({ name }) => name !== command['index']);
  if (verb === 'delete') {
    const [{ q }] = command['deletes'] as [{ q: { _id?: { $in: unknown[] } } }];
    collection.documents = documents.filter(({ _id }) => q._id?.$in.includes(_id) === false);
  }
  return {};
}
