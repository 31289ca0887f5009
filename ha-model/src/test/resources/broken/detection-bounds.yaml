cluster: {name: test, detection: 2s, detection-least: 3s, detection-most: 9s, lease: 1s}
nodes:
  alice: {links: [10.0.0.1, 10.1.0.1], fence: [alice-bmc]}
  bob: {links: [10.0.0.2, 10.1.0.2], fence: [bob-bmc]}
fence-devices:
  alice-bmc: {agent: ipmi, address: 10.9.0.1, user: ha, password-file: secrets/alice}
  bob-bmc: {agent: ipmi, address: 10.9.0.2, user: ha, password-file: secrets/bob}
