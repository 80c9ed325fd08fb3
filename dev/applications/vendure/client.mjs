import { equal } from 'node:assert/strict';
import { request, roundTrip } from '../round-trip.mjs';

const headers = {};

async function graphql(query) {
  const response = await request('POST', '/admin-api', { json: { query }, headers });
  if (response.body.errors !== undefined) throw new Error(response.body.errors[0].message);
  const token = response.headers.get('vendure-auth-token');
  if (token !== null) headers.authorization = `Bearer ${token}`;
  return response.body.data;
}

await roundTrip(async () => {
  await graphql('mutation { login(username: "ann", password: "correct horse") { __typename } }');
  const translation = '{ languageCode: en, name: "Lamp", slug: "lamp", description: "" }';
  const { createProduct } = await graphql(
    `mutation { createProduct(input: { translations: [${translation}] }) { id } }`,
  );
  equal((await graphql(`{ product(id: "${createProduct.id}") { name } }`)).product.name, 'Lamp');
});
