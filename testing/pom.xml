<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dbfs</groupId><artifactId>dbfs</artifactId><version>0.4.0</version></parent>
  <artifactId>dbfs-testing</artifactId>
  <name>DBFS testing</name>
  <description>The test runner, and seeds, TCP ports and fuzz inputs for the tests of all modules.</description>
  <dependencies>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId></dependency>
  </dependencies>
</project>
