<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="ch.qos.logback.core.encoder.LayoutWrappingEncoder">
      <layout class="ha.daemon.runtime.logging.LogLayout"/>
    </encoder>
  </appender>
  <logger name="org.jgroups" level="ERROR"/>
  <logger name="org.eclipse.jetty" level="WARN"/>
  <root level="${HAD_LOG_LEVEL:-INFO}">
    <appender-ref ref="out"/>
  </root>
</configuration>
