# Who is told when something happens: docs/ALERTS.md. After applying it: hactl alerts test

cluster: {name: shop}

nodes:
  alice: {links: [10.0.0.1, 192.168.9.1], fence: [alice-bmc]}
  bob: {links: [10.0.0.2, 192.168.9.2], fence: [bob-bmc]}

fence-devices:
  alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/alice-bmc}
  bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bob-bmc}

resources:
  address: {agent: ip, with: {address: 10.0.0.80/24}}

alerts:
  # Problems and their ends, lost and fenced nodes, failures.
  team: {mail: [ops@example.org, anna@example.org], from: shop@example.org}

  # The same in a chat. Whoever knows its URL may write there, so that stands in /etc/had/secrets/chat.
  chat: {webhook-file: secrets/chat}

  # Wakes somebody only for what the cluster has not mended by itself in two minutes.
  pager:
    webhook: https://pager.example.org/ha
    token-file: secrets/pager
    kinds: [error]
    after: 2min

  # An agent that was written for Pacemaker.
  traps:
    agent: /usr/local/bin/alert_snmp.sh
    recipient: 10.0.0.9
    timestamp-format: "%Y-%m-%d,%H:%M:%S.%01N"
    with: {trap_community-file: secrets/snmp}
