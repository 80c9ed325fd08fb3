import assert from 'node:assert';

const response = await fetch(`http://localhost:${process.env.PORT}/orders`, { method: 'POST' });
assert.equal(response.status, 201);
