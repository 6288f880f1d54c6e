<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n</pattern></encoder>
  </appender>
  <root level="info"><appender-ref ref="console"/></root>
  <!-- Its clients tell of every connection and every loss of one. -->
  <logger name="org.apache.zookeeper" level="off"/>
  <!-- It logs an error with a stack trace for each container that a test has made fail. The test gets the same as an exception. -->
  <logger name="tc" level="off"/>
</configuration>
