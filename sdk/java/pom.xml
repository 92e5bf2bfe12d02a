<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dbfs</groupId><artifactId>dbfs</artifactId><version>0.4.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>dbfs-sdk</artifactId>
  <name>DBFS sdk</name>
  <description>The Java client for file access without a mount.</description>
  <dependencies>
    <!-- Programs get these versions only if they are declared here, because they do not inherit the parent's management. -->
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency>
      <groupId>io.dbfs</groupId><artifactId>dbfs-rpc</artifactId>
      <!-- Only servers and mounts read configuration files. -->
      <exclusions>
        <exclusion><groupId>org.snakeyaml</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>
</project>
