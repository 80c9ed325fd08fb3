openapi: 3.0.3
info: { title: Parcels, version: '2' }
servers:
  - url: https://{region}.parcels.example/{version}
    variables: { region: { default: eu }, version: { default: v2 } }
paths:
  /parcels:
    post:
      operationId: sendParcel
      parameters:
        - { name: X-Idempotency-Key, in: header, schema: { type: string } }
      responses:
        '201':
          description: The parcel is booked.
          content:
            application/json:
              example: { id: par_001, to: Zoë, state: booked }
        '429':
          description: Too many parcels.
          content:
            application/json:
              examples: { usual: { value: { code: slow_down } } }
  /parcels/{parcel}:
    get:
      responses:
        '200':
          description: The parcel.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Parcel' }
    delete:
      responses:
        '204': { description: It is cancelled. }
components:
  schemas:
    Thing:
      type: object
      properties:
        id: { type: string }
        made: { type: string, format: date-time }
    Parcel:
      allOf:
        - $ref: '#/components/schemas/Thing'
        - properties:
            state: { enum: [booked, delivered] }
            grams: { type: integer, minimum: 100, exclusiveMinimum: true }
            secret: { type: string, writeOnly: true }
            parts: { type: array, items: { $ref: '#/components/schemas/Parcel' } }
            stops: { type: array, items: { oneOf: [{ type: string, example: Ulm }, { type: integer }] } }
