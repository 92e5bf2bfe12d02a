<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.dbfs</groupId>
  <artifactId>dbfs</artifactId>
  <version>0.4.0</version>
  <packaging>pom</packaging>
  <name>DBFS</name>
  <description>A distributed filesystem that mounts as an ordinary directory.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
    </license>
  </licenses>

  <modules>
    <module>proto</module>
    <module>testing</module>
    <module>lib/common</module>
    <module>lib/security</module>
    <module>lib/rpc</module>
    <module>lib/support</module>
    <module>lib/native</module>
    <module>lib/machine</module>
    <module>lib/raft</module>
    <module>lib/names</module>
    <module>lib/search</module>
    <module>lib/admin</module>
    <module>supernode</module>
    <module>cluster</module>
    <module>fuse-mount</module>
    <module>client</module>
    <module>daemon</module>
    <module>csi</module>
    <module>sdk/java</module>
    <module>gateway</module>
    <module>s3</module>
    <module>console</module>
    <module>host</module>
    <module>server</module>
    <module>setup</module>
    <module>backup</module>
    <module>sdk/commands</module>
    <module>cli</module>
    <module>test</module>
    <module>bench</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Builds of the same commit give the same jars. -->
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>
    <grpc.version>1.86.0</grpc.version>
    <!-- The release that gRPC uses. Programs that use the SDK can have it too, and classes compiled for protobuf 4 fail with it. -->
    <protobuf.version>3.25.9</protobuf.version>
    <lucene.version>10.6.1</lucene.version>
    <prometheus.version>1.10.0</prometheus.version>
    <junit.version>6.1.3</junit.version>
    <!-- Surefire serves `mvn test` in a single module. scripts/test starts its own JVMs, with the flags in surefire.argLine. -->
    <excludedGroups>long,aging,browser</excludedGroups>
    <!-- Counting coverage costs every test processor time: mvn verify -Djacoco.skip=false. -->
    <jacoco.skip>true</jacoco.skip>
    <argLine/>
    <!-- False in the modules whose fakes other modules use. -->
    <testJar.skip>true</testJar.skip>
    <!-- Where each module is built, relative to it. -->
    <output>target</output>
    <!-- Direct memory: a test has the buffers of several hosts, and those of the test before until they are collected. -->
    <surefire.heap>512m</surefire.heap>
    <surefire.argLine>-Xms${surefire.heap} -Xmx${surefire.heap} -XX:MetaspaceSize=128m -XX:MaxDirectMemorySize=1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:+UseTransparentHugePages -Xlog:pagesize=off -Dio.grpc.netty.shaded.io.netty.jfr.enabled=false --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Dcom.google.protobuf.use_unsafe_pre22_gencode=true</surefire.argLine>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-proto</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-testing</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-common</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-security</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-rpc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-support</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-native</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-machine</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-names</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-search</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-supernode</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-fuse-mount</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-daemon</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-csi</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-sdk</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-s3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-services</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-admin</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-host</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-setup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-backup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-commands</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-cluster</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-common</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-fuse-mount</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-machine</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-rpc</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-support</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-security</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-supernode</artifactId><version>${project.version}</version><type>test-jar</type></dependency>

      <dependency>
        <groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency>
        <groupId>com.alipay.sofa</groupId><artifactId>jraft-core</artifactId><version>1.4.1</version>
        <exclusions>
          <!-- The transport is our own: bolt would bring a second, old netty. -->
          <exclusion><groupId>com.alipay.sofa</groupId><artifactId>bolt</artifactId></exclusion>
          <!-- oshi brings the same classes, newer. -->
          <exclusion><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>11.14.0</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId><version>${lucene.version}</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-backward-codecs</artifactId><version>${lucene.version}</version></dependency>
      <dependency><groupId>com.github.oshi</groupId><artifactId>oshi-core</artifactId><version>7.9.2</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>3.3.1</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version></dependency>
      <dependency><groupId>com.github.jnr</groupId><artifactId>jnr-ffi</artifactId><version>2.3.7</version></dependency>
      <dependency><groupId>com.github.serceman</groupId><artifactId>jnr-fuse</artifactId><version>0.5.8</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>1.87</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>3.2</version></dependency>
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>12.1.16</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>1.6.30</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>2.54.0</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.8.0-jre</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>2.0.20</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.6.10</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-model</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><version>1.5.1</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId><version>0.30.0</version></dependency>
      <dependency>
        <groupId>io.kubernetes</groupId><artifactId>client-java-api</artifactId><version>27.0.1</version>
        <exclusions>
          <!-- Tests only have it check manifests, which needs nothing but gson. -->
          <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>2.61.10</version>
        <exclusions>
          <!-- Tests use only the blocking client. -->
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- Upper bounds of what the libraries above disagree on. -->
      <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId><version>9.11.1</version></dependency>
      <dependency><groupId>org.codehaus.mojo</groupId><artifactId>animal-sniffer-annotations</artifactId><version>1.30.1</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/${output}</directory>
    <extensions>
      <extension><groupId>kr.motd.maven</groupId><artifactId>os-maven-plugin</artifactId><version>1.7.1</version></extension>
    </extensions>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin>
          <groupId>org.xolstice.maven.plugins</groupId><artifactId>protobuf-maven-plugin</artifactId><version>0.6.1</version>
          <configuration>
            <protocArtifact>com.google.protobuf:protoc:${protobuf.version}:exe:${os.detected.classifier}</protocArtifact>
            <!-- Otherwise every build regenerates these sources and recompiles all modules. -->
            <checkStaleness>true</checkStaleness>
            <pluginId>grpc-java</pluginId>
            <pluginArtifact>io.grpc:protoc-gen-grpc-java:${grpc.version}:exe:${os.detected.classifier}</pluginArtifact>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- The test jar of a module has its in-memory fakes, for the tests of other modules. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <!-- Not maven.test.skip: Maven resolves test dependencies even then, so it needs the jar although it is empty. -->
              <skip>${testJar.skip}</skip>
              <includes>
                <include>**/Memory*.class</include>
                <include>io/dbfs/machine/memory/*.class</include>
                <include>io/dbfs/cluster/contents/*Machine*.class</include>
                <include>**/FixedHostStatistics.class</include>
                <include>**/RpcCounter*.class</include>
                <include>**/TestAuthority*.class</include>
                <include>**/TestQuotas.class</include>
              </includes>
              <excludes><exclude>**/*Test.class</exclude><exclude>**/*Test$*.class</exclude></excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>[25,)</version></requireJavaVersion>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                <requireUpperBoundDeps/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version>
        <configuration>
          <java>
            <includes><include>src/*/java/**/*.java</include></includes>
            <palantirJavaFormat><version>2.103.0</version></palantirJavaFormat><removeUnusedImports/><endWithNewline/>
          </java>
        </configuration>
        <executions><execution><phase>verify</phase><goals><goal>check</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
        <configuration>
          <!-- The compiler runs in the JVM of Maven; .mvn/jvm.config has the flags that Error Prone needs. -->
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-classfile,-serial,-path</arg>
            <arg>-Werror</arg>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-sources/.* -Xep:NullAway:ERROR -Xep:ArrayRecordComponent:OFF -XepOpt:NullAway:AnnotatedPackages=io.dbfs -XepOpt:NullAway:UnannotatedSubPackages=io.dbfs.proto -XepOpt:NullAway:HandleTestAssertionLibraries=true -XepOpt:NullAway:ExcludedFieldAnnotations=org.junit.jupiter.api.io.TempDir,picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Mixin,picocli.CommandLine.Spec,picocli.CommandLine.ParentCommand</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>2.54.0</version></path>
            <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>0.14.4</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
        <configuration>
          <argLine>@{argLine} ${surefire.argLine}</argLine>
          <trimStackTrace>false</trimStackTrace>
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          <!-- At exit a JVM stops the systems that its classes shared. -->
          <forkedProcessExitTimeoutInSeconds>180</forkedProcessExitTimeoutInSeconds>
          <runOrder>alphabetical</runOrder>
          <systemPropertyVariables>
            <junit.jupiter.testmethod.order.default>org.junit.jupiter.api.MethodOrderer$MethodName</junit.jupiter.testmethod.order.default>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.jacoco</groupId><artifactId>jacoco-maven-plugin</artifactId><version>0.8.16</version>
        <executions>
          <execution><goals><goal>prepare-agent</goal></goals></execution>
          <execution><id>report</id><phase>verify</phase><goals><goal>report</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The build of scripts/dbfs and scripts/test. It omits the static checks, which take two thirds of a build and which
           scripts/lint runs. It has an output of its own, so that no check is skipped because a class is up to date. -->
      <id>unchecked</id>
      <properties><output>target/unchecked</output></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <proc>none</proc>
              <compilerArgs combine.self="override"/>
              <annotationProcessorPaths combine.self="override"/>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
