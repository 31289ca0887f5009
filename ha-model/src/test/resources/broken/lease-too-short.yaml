cluster: {name: test, detection: 8s, heartbeat: 1s, fencing: false}
nodes:
  alice: {links: [10.0.0.1]}
