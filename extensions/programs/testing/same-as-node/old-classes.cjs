// Node's classes can be called without `new`, including on an instance of a pre-ES6 subclass.
const http = require('node:http');
const net = require('node:net');
const { inherits } = require('node:util');

function Service(name) {
  net.Server.call(this);
  this.name = name;
}
inherits(Service, net.Server);
function Pool() {
  http.Agent.call(this, { maxSockets: 7 });
}
inherits(Pool, http.Agent);

const service = new Service('first');
const pool = new Pool();
console.log(service instanceof net.Server, service.name, pool instanceof http.Agent, pool.maxSockets);
console.log(net.Socket() instanceof net.Socket, net.Server() instanceof net.Server);
service.on('connection', (socket) => socket.end('hello'));
service.listen(0, () => {
  net.connect(service.address().port).on('data', (data) => {
    console.log(String(data));
    service.close();
  });
});
