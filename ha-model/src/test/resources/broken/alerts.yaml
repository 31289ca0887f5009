cluster: {name: told}
nodes:
  alice: {links: [10.0.0.1]}
alerts:
  nowhere: {webhok: https://example.org}
  both: {mail: root, agent: /bin/tell}
  login: {webhook: "https://anna:hunter2@example.org/ha"}
  chat: {webhook: https://chat.example.org/hooks/abcdefghij0123456789xyz}
  team: {mail: [-oQ, "Anna <a@example.org>"], recipient: x, kinds: [errors], timeout: 30}
  none: {mail: [], attributes: [pingd]}
  script: {agent: tell.sh, with: {CRM_alert_kind: node}, user: "a b"}
  format: {webhook-file: a, format: slak}
  keyless: {webhook-file: a, format: pagerduty}
  twice: {webhook-file: a, format: slack, template: "{}"}
  empty: {webhook-file: a, template: "", headers: {}}
  typo: {webhook-file: a, template: '{"a": "{{txt}}"}'}
  unquoted: {webhook-file: a, template: '{"a": {{text}}}'}
  headers: {webhook-file: a, headers: {Host: b, X-Title: "{{text}}", X-Line: "a\nb", Authorization: Basic hunter2}}
  server: {mail: root, smtp: "smtp://anna:hunter2@example.org", sendmail: /bin/mail}
  clear: {mail: a@example.org, smtp: relay, tls: none, smtp-user: anna, ca-file: ca.pem}
  local: {mail: a@example.org, password-file: a}
