package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

/** The overview's count of failures. Its total depends on the earlier tests of a shared cluster. */
record FailureCount(Browser browser) {
  void checkLatestLoss() {
    assertThat(
            browser.strings(
                """
                const { isFailure } = await import("/parts/events.js");
                const { events } = await (await import("/base/api.js")).get("history", { limit: 1000 });
                const loss = events.findLast(({ code }) => code === "node-lost");
                return events.filter(({ at }) => at === loss.at).map((e) => `${e.code} ${isFailure(e)}`);
                """))
        .as("a lost server and its outages are one failure")
        .contains("node-lost true", "outage-began false")
        .doesNotContain("outage-began true");
  }
}
