package ha.model.definition;

/** The request formats that are built in for webhooks. */
public enum WebhookFormat {
  /** Our own JSON document with all details. The default. */
  JSON,
  /** Incoming webhooks of Slack and of services that accept the same request. */
  SLACK,
  /** Microsoft Teams workflows. */
  TEAMS,
  /** Discord webhooks. */
  DISCORD,
  /** PagerDuty Events API v2. */
  PAGERDUTY,
  /** An ntfy topic. */
  NTFY
}
