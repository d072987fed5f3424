// SPDX-License-Identifier: MIT
// Moleculer nodes and etcd3 elections on the etcd in argv[2]. Reads one JSON array per line, a
// command and its arguments, and responds as ../peer.js does.
const readline = require('readline')
const { once } = require('events')
const { Etcd3 } = require('etcd3')
const { ServiceBroker } = require('moleculer')

const hosts = process.argv[2]
const etcd = new Etcd3({ hosts })
const brokers = new Map()

const commands = {
  async start (nodeID, ...services) {
    const broker = new ServiceBroker({
      nodeID,
      logger: false,
      transporter: 'Fake', // calls stay in this process; discovery uses etcd
      registry: { discoverer: { type: 'Etcd3', options: { etcd: { hosts } } } }
    })
    for (const name of services) broker.createService({ name, actions: { node: () => nodeID } })
    brokers.set(nodeID, broker)
    await broker.start()
    return true
  },
  async stop (nodeID) {
    await brokers.get(nodeID).stop()
    return true
  },
  // The nodes that serve a client's calls
  async reached (client, service) {
    const nodes = new Set()
    for (let i = 0; i < 10; i++) {
      nodes.add(await brokers.get(client).call(`${service}.node`).catch(() => 'none'))
    }
    return [...nodes].sort()
  },
  async elect (namespace, name, value) {
    await once(etcd.namespace(namespace).election(name).campaign(value), 'elected')
    return true
  },
  leader: (namespace, name) => etcd.namespace(namespace).election(name).leader(),
  async lock (key) {
    await etcd.lock(key).acquire()
    return true
  }
}

readline.createInterface({ input: process.stdin })
  .on('line', line => {
    const [command, ...rest] = JSON.parse(line)
    commands[command](...rest)
      .then(value => ({ value }), error => ({ error: error.message }))
      .then(response => console.log(JSON.stringify(response)))
  })
  .on('close', () => process.exit())
