<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dbfs</groupId><artifactId>dbfs</artifactId><version>0.4.0</version></parent>
  <artifactId>dbfs-bench</artifactId>
  <name>DBFS bench</name>
  <description>The benchmark driver, and benchmarks of single components.</description>
  <dependencies>
    <!-- The scripts run the benchmarks with the jars of the command, and with the process harness of the tests. -->
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-cli</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-test</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
  </dependencies>
</project>
