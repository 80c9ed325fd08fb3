const PARCEL = { $ref: '#/components/schemas/Parcel' };

function returning(schema: object): object {
  return { responses: { 200: { content: { 'application/json': { schema } } } } };
}

/** An OpenAPI document in which the writes and the read of a parcel return the same schema. */
export const STORED_PARCELS = {
  openapi: '3.0.0',
  paths: {
    '/parcels': { post: returning(PARCEL), get: returning({ type: 'array', items: PARCEL }), delete: {} },
    '/parcels/{parcel}': {
      get: returning(PARCEL),
      put: returning(PARCEL),
      patch: returning(PARCEL),
      delete: {},
      head: {},
      options: {},
    },
    '/parcels/{parcel}/cancel': { post: returning(PARCEL) },
    '/returns': { post: returning({ properties: { id: { type: 'integer' } } }) },
    '/returns/{id}': { get: returning(PARCEL) },
    '/recipients': { post: returning(PARCEL) },
    '/recipients/{to}': { get: returning(PARCEL) },
    '/rates': { get: returning({ type: 'integer' }) },
  },
  components: {
    schemas: {
      Parcel: { example: { id: 'p0', to: 'Zoë', grams: 100, size: { width: 1, height: 1 } } },
    },
  },
};
