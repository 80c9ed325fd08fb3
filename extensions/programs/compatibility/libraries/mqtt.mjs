import { createServer } from 'node:net';
import { deepEqual } from 'node:assert/strict';
import { Aedes } from 'aedes';
import mqtt from 'mqtt';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  async serve() {
    const broker = await Aedes.createBroker();
    createServer(broker.handle).listen(1883);
  },
  async runClient() {
    const sensor = await mqtt.connectAsync('mqtt://server', { clientId: 'sensor' });
    const display = await mqtt.connectAsync('mqtt://server', { clientId: 'display' });
    const seen = [];
    const three = new Promise((done) => {
      display.on('message', (topic, message) => {
        if (seen.push([topic, String(message)]) === 3) done();
      });
    });
    await display.subscribeAsync('rooms/+/temperature', { qos: 1 });
    for (const room of ['hall', 'shop', 'hall'])
      await sensor.publishAsync(`rooms/${room}/temperature`, '21', { qos: 1 });
    await three;
    deepEqual(
      seen,
      ['hall', 'shop', 'hall'].map((room) => [`rooms/${room}/temperature`, '21']),
    );
    await Promise.all([sensor.endAsync(), display.endAsync()]);
  },
});
