<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern></encoder>
  </appender>
  <!-- Replicas that are stopped on purpose are loudly missed. -->
  <logger name="com.alipay.sofa" level="off"/>
  <logger name="io.grpc" level="warn"/>
  <root level="info"><appender-ref ref="console"/></root>
</configuration>
