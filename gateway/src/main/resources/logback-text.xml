<!-- The launcher selects this file on a terminal, or with TALLYGATE_LOG_FORMAT=text. -->
<configuration>
  <shutdownHook class="ch.qos.logback.core.hook.DefaultShutdownHook"/>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="ch.qos.logback.core.encoder.LayoutWrappingEncoder">
      <layout class="tallygate.gateway.cli.support.TextLogLayout"/>
    </encoder>
  </appender>
  <appender name="ASYNC" class="tallygate.gateway.runtime.DroppingAsyncAppender"><appender-ref ref="STDERR"/></appender>
  <!-- The gateway's libraries are quiet on a terminal. The user's own code may log under any name. -->
  <logger name="com.linecorp.armeria" level="${TALLYGATE_LOG_LEVEL:-WARN}"/>
  <logger name="com.rabbitmq" level="${TALLYGATE_LOG_LEVEL:-WARN}"/>
  <logger name="io.github.resilience4j" level="${TALLYGATE_LOG_LEVEL:-WARN}"/>
  <logger name="io.micrometer" level="${TALLYGATE_LOG_LEVEL:-WARN}"/>
  <logger name="io.netty" level="${TALLYGATE_LOG_LEVEL:-WARN}"/>
  <logger name="org.apache.kafka" level="${TALLYGATE_LOG_LEVEL:-WARN}"/>
  <logger name="redis.clients" level="${TALLYGATE_LOG_LEVEL:-WARN}"/>
  <logger name="com.zaxxer.hikari" level="WARN"/>
  <!-- It prints a stack trace for each statement that loses its connection, even to a stop. The caller reports that failure. -->
  <logger name="com.zaxxer.hikari.pool.ProxyConnection" level="ERROR"/>
  <!-- The demo lowers the level of the other loggers. -->
  <logger name="tallygate.gateway.runtime.TrafficLog" level="${TALLYGATE_LOG_LEVEL:-INFO}"/>
  <root level="${TALLYGATE_LOG_LEVEL:-INFO}"><appender-ref ref="ASYNC"/></root>
</configuration>
