<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <!-- The operation that a line belongs to. -->
  <conversionRule conversionWord="operation" class="io.dbfs.cli.log.OperationWord"/>
  <!-- Control characters in file names are escaped. -->
  <conversionRule conversionWord="msg" class="io.dbfs.cli.log.EscapedMessage"/>
  <conversionRule conversionWord="ex" class="io.dbfs.cli.log.EscapedTrace"/>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level [%thread] %logger{20} - %operation%msg%n%ex</pattern></encoder>
  </appender>
  <!-- Commands raise io.dbfs to INFO or DEBUG; libraries only log problems. -->
  <root level="WARN"><appender-ref ref="console"/></root>
  <logger name="io.dbfs" level="WARN"/>
  <logger name="com.alipay.sofa" level="ERROR"/>
  <!-- Logs every failed connection attempt to a peer; PeerClient logs the first one. -->
  <logger name="com.alipay.sofa.jraft.rpc.impl.AbstractClientService" level="OFF"/>
  <!-- These do the same for a node that is stopping or leaving. -->
  <logger name="com.alipay.sofa.jraft.core.Replicator" level="OFF"/>
  <logger name="com.alipay.sofa.jraft.core.ReplicatorGroupImpl" level="OFF"/>
  <!-- gRPC tries to enable keep-alive on unix sockets, which do not support it. -->
  <logger name="io.grpc.netty.shaded.io.netty.bootstrap" level="ERROR"/>
  <!-- A host without a network card is not an error. -->
  <logger name="io.grpc.netty.shaded.io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <logger name="oshi" level="ERROR"/>
</configuration>
