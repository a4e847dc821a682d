<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.quorate</groupId>
  <artifactId>quorate</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Quorate</name>
  <description>In-network Paxos for the JVM: one core in property tests, in a simulated fabric and on the wire.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <modules>
    <module>paxos-core</module>
    <module>fabric-sim</module>
    <module>ovs-bridge</module>
    <module>checkers</module>
    <module>cli</module>
    <module>libraries/fabric-model</module>
    <module>libraries/service-hosts</module>
    <module>libraries/paxos-node</module>
    <module>libraries/trunk</module>
    <module>libraries/testkit</module>
    <module>libraries/base</module>
    <module>libraries/fabric-flow</module>
    <module>libraries/fabric-description</module>
    <module>libraries/switch-apps</module>
    <module>libraries/telemetry</module>
    <module>libraries/openflow</module>
    <module>services/operations</module>
    <module>services/paxos-store</module>
    <module>services/controller</module>
    <module>services/simulations</module>
    <module>examples</module>
    <module>benchmarks</module>
    <module>build/fixtures</module>
    <module>build/bom</module>
  </modules>

  <!--
    Every dependency, and why it is here. One place pins the versions; build/outdated tells of which there are newer.

      JSpecify             nullness annotations; the only dependency of paxos-core. NullAway reads them.
      snakeyaml-engine     YAML 1.2 with line and column of every node, for all files that users write.
      Commons IO           byte-order marks of text files.
      Agrona               maps with primitive keys.
      jackson-core         streaming JSON for histories and the command's JSON output.
      Clojure              by which checkers speaks to Knossos; optional, so nobody gets it from us. Knossos itself
                           comes by -Pknossos, or by the launcher (tools/knossos): Maven Central does not carry it.
      picocli              the command line.
      JGraphT              reads GraphML for the command. No library of ours depends on it.
      Lets-Plot            draws the command's plots as SVG. JFreeChart and XChart need installed fonts; it needs none.
                           It brings Kotlin's standard library and kotlin-logging. No library of ours depends on it.
      JUnit Jupiter, AssertJ   tests. JUnit's launcher and its reports, for the workers of ./test.
      jqwik                property-based tests. PINNED at 1.9.3: versions from 1.10 on carry a clause of
                           their author's about AI agents. We respect it by not using them: leave jqwik out of
                           version bumps.
      Selenium             tests only: drives Chromium through the pages.
      ArchUnit             holds the module arrows and the determinism bans.
      Netty                OpenFlow and OVSDB connections of the bridge, over TCP and unix sockets; trunks; the store's HTTP.
      Protocol Buffers     the messages of etcd's API, and their JSON form, for which it needs Gson.
      lz4-java             compression on trunks: the maintained successor of org.lz4. Only its pure Java codec is used.
      SLF4J, Micrometer    a node's log lines and meters, for whichever back ends its program uses.
      Prometheus client    the store's /metrics, through Micrometer's registry and in the version that it asks for.
                           Only the text format: the binary one brings 2 MB of its own.
      Pcap4J, JNA          the portable raw port of the bridge; in tests an independent reader of the packets that we
                           build. JNA is forced to a version that JDK 25 loads without complaint.
      openflowj            tests only: a second opinion on our OpenFlow codec, without what it drags along.
                           Its Netty is replaced by ours; Guava is what its classes touch.
      Jedis, ZooKeeper     the usual clients of Redis and ZooKeeper; optional in the controller, and part of the command.
      jetcd                tests only: a real client of the store.
      JMH, HdrHistogram    benchmarks and latency percentiles.
      MicroRaft            benchmarks: the peer beside the core's figure. Tests of the examples: a library under trial,
                           in its newest version, and the bugs that trials found in 0.7.
      jgroups-raft         tests of the examples only: a second library under trial.
      Aeron, Apache Ratis, SOFAJRaft   benchmarks only: the peers beside three durable nodes.
      OpenSearch test framework   benchmarks only: its LinearizabilityChecker is the peer beside the
                           checkers' figures. Nothing of what it depends on comes along but the three
                           libraries whose classes that checker touches: OpenSearch's common classes
                           (Tuple), Lucene (FixedBitSet) and the Log4j interface.
      Error Prone, NullAway, google-java-format   build time only.
      JaCoCo               what campaigns never reach, by build/coverage only.
      PIT                  mutation testing of paxos-core, by -Pmutation only (docs/internals/testing.md); its plugin for
                           the JUnit platform runs Jupiter and jqwik alike.
  -->
  <properties>
    <!-- Quorate's version. The manual and examples/starter spell it too, which LibrariesTest checks. -->
    <revision>0.10.0</revision>

    <!-- Of the jar on a module path. -->
    <module.name>io.quorate.${project.artifactId}</module.name>

    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>

    <jspecify.version>1.0.1</jspecify.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <commons-io.version>2.22.0</commons-io.version>
    <agrona.version>2.7.2</agrona.version>
    <jackson.version>3.3.1</jackson.version>
    <picocli.version>4.7.7</picocli.version>
    <jgrapht.version>1.5.3</jgrapht.version>
    <lets-plot.version>4.1.0</lets-plot.version>
    <kotlin.version>2.4.21</kotlin.version>
    <kotlin-logging.version>3.0.5</kotlin-logging.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <clojure.version>1.12.8</clojure.version>
    <knossos.version>0.3.15</knossos.version>

    <junit.version>5.14.5</junit.version>
    <jqwik.version>1.9.3</jqwik.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <selenium.version>4.55.0</selenium.version>
    <pcap4j.version>1.8.2</pcap4j.version>
    <jna.version>5.19.1</jna.version>
    <netty.version>4.2.22.Final</netty.version>
    <protobuf.version>4.37.1</protobuf.version>
    <jedis.version>8.0.2</jedis.version>
    <zookeeper.version>3.10.0</zookeeper.version>
    <jetcd.version>0.8.7</jetcd.version>
    <gson.version>2.15.0</gson.version>
    <lz4.version>1.17.1</lz4.version>
    <openflowj.version>3.6.605</openflowj.version>
    <guava.version>33.8.0-jre</guava.version>
    <micrometer.version>1.18.1</micrometer.version>
    <prometheus.version>1.10.0</prometheus.version>
    <slf4j.version>2.0.20</slf4j.version>
    <microraft.version>0.9</microraft.version>
    <jgroups-raft.version>1.1.4.Final</jgroups-raft.version>

    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <jacoco.version>0.8.16</jacoco.version>
    <pitest.version>1.31.0</pitest.version>
    <pitest-junit5-plugin.version>1.2.3</pitest-junit5-plugin.version>

    <!-- Tests are mostly over before the better compiler pays, and two JVMs share two processors. JaCoCo adds its own here. -->
    <argLine>-XX:TieredStopAtLevel=1</argLine>

    <format.skip>false</format.skip>

    <!-- Maven runs the tests of ./test, with as few rounds; see docs/internals/testing.md. -->
    <excludedGroups>real,live,browser,slow,long,planted</excludedGroups>
    <quorate.short>true</quorate.short>

    <!-- JVMs that share a module's test classes. One where tests need the machine to themselves. -->
    <forkCount>2</forkCount>
    <!-- Long classes first, or early: else one JVM is done while the other has begun one. -->
    <surefire.runOrder>alphabetical</surefire.runOrder>
    <quorate.root>${maven.multiModuleProjectDirectory}</quorate.root>

    <!-- The files that Javadoc documents; build/install narrows them to those that are offered to programs. -->
    <offered.sources>**/*.java</offered.sources>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-bom</artifactId>
        <version>${protobuf.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>${gson.version}</version>
      </dependency>
      <dependency>
        <groupId>org.projectfloodlight</groupId>
        <artifactId>openflowj</artifactId>
        <version>${openflowj.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>at.yawk.lz4</groupId>
        <artifactId>lz4-java</artifactId>
        <version>${lz4.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>${snakeyaml-engine.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-core</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>org.clojure</groupId>
        <artifactId>clojure</artifactId>
        <version>${clojure.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jgrapht</groupId>
        <artifactId>jgrapht-io</artifactId>
        <version>${jgrapht.version}</version>
        <!-- Only other formats and algorithms need these. -->
        <exclusions>
          <exclusion>
            <groupId>org.antlr</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.apache.commons</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.apfloat</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.jheaps</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.pcap4j</groupId>
        <artifactId>pcap4j-core</artifactId>
        <version>${pcap4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.pcap4j</groupId>
        <artifactId>pcap4j-packetfactory-static</artifactId>
        <version>${pcap4j.version}</version>
      </dependency>
      <dependency>
        <groupId>net.java.dev.jna</groupId>
        <artifactId>jna</artifactId>
        <version>${jna.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-core</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
        <exclusions>
          <exclusion>
            <groupId>io.prometheus</groupId>
            <artifactId>prometheus-metrics-exposition-formats</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.agrona</groupId>
        <artifactId>agrona</artifactId>
        <version>${agrona.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <dependency>
        <groupId>redis.clients</groupId>
        <artifactId>jedis</artifactId>
        <version>${jedis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId>
        <artifactId>zookeeper</artifactId>
        <version>${zookeeper.version}</version>
        <!-- Annotations, and a way to find servers that we do not offer. -->
        <exclusions>
          <exclusion>
            <groupId>org.apache.yetus</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>dnsjava</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.seleniumhq.selenium</groupId>
        <artifactId>selenium-chrome-driver</artifactId>
        <version>${selenium.version}</version>
      </dependency>
      <dependency>
        <groupId>io.microraft</groupId>
        <artifactId>microraft</artifactId>
        <version>${microraft.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-reporting</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
              <manifestEntries>
                <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <!-- For build/outdated. It finds by itself what properties are for, but where plugins use them. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>versions-maven-plugin</artifactId>
          <version>2.26.1</version>
          <configuration>
            <!-- jqwik: see above. Its version runs on the platform of JUnit 5. -->
            <excludeProperties>jqwik.version</excludeProperties>
            <ignoredVersions>(?i).*[.-](alpha|beta|rc|cr|m|preview|ea)[.-]?\d*.*,200\d{5}.*</ignoredVersions>
            <properties>
              <property>
                <name>errorprone.version</name>
                <dependencies>
                  <dependency>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                  </dependency>
                </dependencies>
              </property>
              <property>
                <name>nullaway.version</name>
                <dependencies>
                  <dependency>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                  </dependency>
                </dependencies>
              </property>
              <property>
                <name>google-java-format.version</name>
                <dependencies>
                  <dependency>
                    <groupId>com.google.googlejavaformat</groupId>
                    <artifactId>google-java-format</artifactId>
                  </dependency>
                </dependencies>
              </property>
              <property>
                <name>jacoco.version</name>
                <dependencies>
                  <dependency>
                    <groupId>org.jacoco</groupId>
                    <artifactId>org.jacoco.core</artifactId>
                  </dependency>
                </dependencies>
              </property>
              <property>
                <name>pitest.version</name>
                <dependencies>
                  <dependency>
                    <groupId>org.pitest</groupId>
                    <artifactId>pitest</artifactId>
                  </dependency>
                </dependencies>
              </property>
              <property>
                <name>pitest-junit5-plugin.version</name>
                <dependencies>
                  <dependency>
                    <groupId>org.pitest</groupId>
                    <artifactId>pitest-junit5-plugin</artifactId>
                  </dependency>
                </dependencies>
              </property>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>@{argLine} -XX:+UseSerialGC -XX:+EnableDynamicAgentLoading --enable-native-access=ALL-UNNAMED</argLine>
            <includes>
              <include>**/*Test.java</include>
              <!-- Surefire's own defaults would skip these without a word. -->
              <include>**/*Properties.java</include>
            </includes>
            <!-- For FewerTries in paxos-core and base, which depend on no module, so that Maven can build either alone. -->
            <additionalClasspathElements>
              <additionalClasspathElement>${quorate.root}/build/fixtures/target/classes</additionalClasspathElement>
            </additionalClasspathElements>
            <systemPropertyVariables>
              <quorate.root>${quorate.root}</quorate.root>
              <quorate.short>${quorate.short}</quorate.short>
              <!-- Each JVM's own: two that write one file spoil it. -->
              <jqwik.database>${project.build.directory}/jqwik-${surefire.forkNumber}</jqwik.database>
            </systemPropertyVariables>
            <trimStackTrace>true</trimStackTrace>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>25</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>3.10</version>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <!-- The code that protoc generates falls through; in ours, Error Prone finds that. -->
            <arg>-Xlint:all,-processing,-serial,-this-escape,-classfile,-fallthrough</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
      </plugin>

      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
      </plugin>

      <!-- One formatter, google-java-format; a file that differs fails the build. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>formatter</id>
            <phase>validate</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>com.google.googlejavaformat</groupId>
                  <artifactId>google-java-format</artifactId>
                  <version>${google-java-format.version}</version>
                  <classifier>all-deps</classifier>
                  <destFileName>google-java-format.jar</destFileName>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/formatter</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>check-format</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${format.skip}</skip>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>@${project.basedir}/build/late-compiler</argument>
                <argument>-XX:+UseParallelGC</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</argument>
                <argument>-cp</argument>
                <argument>${project.build.directory}/formatter/google-java-format.jar</argument>
                <argument>${project.basedir}/build/Format.java</argument>
                <argument>${format.mode}</argument>
                <argument>${project.basedir}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- Maven 3 would install a POM with the version's property unresolved, which no other project can read. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <configuration>
          <flattenMode>resolveCiFriendliesOnly</flattenMode>
          <updatePomFile>true</updatePomFile>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
        <executions>
          <execution>
            <phase>install</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
        <executions>
          <!-- Maven's own execution would come before the flattening, which only this phase pays for. -->
          <execution>
            <id>default-install</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>current-version</id>
            <phase>install</phase>
            <goals>
              <goal>install</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Whoever names tests gets them in full, also long ones. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups/>
        <quorate.short>false</quorate.short>
      </properties>
    </profile>
    <!-- Beside each library its sources and its Javadoc; build/install uses it. -->
    <profile>
      <id>libraries</id>
      <properties>
        <!-- Installing changes no source, so it needs no format check. -->
        <format.skip>true</format.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions>
              <execution>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <doclint>all,-missing</doclint>
              <failOnWarnings>true</failOnWarnings>
              <sourceFileIncludes>${offered.sources}</sourceFileIncludes>
              <!-- Given single files, the plugin does not say where the others are. -->
              <additionalOptions>
                <additionalOption>-sourcepath '${project.build.sourceDirectory}${path.separator}${project.build.directory}/generated-sources/protobuf'</additionalOption>
              </additionalOptions>
              <!-- Some dependencies are modules that hide what we use; as in our builds, there are none here. -->
              <legacyMode>true</legacyMode>
              <detectJavaApiLink>false</detectJavaApiLink>
              <detectOfflineLinks>false</detectOfflineLinks>
              <notimestamp>true</notimestamp>
              <quiet>true</quiet>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>format-check</id>
      <activation>
        <property>
          <name>!format.fix</name>
        </property>
      </activation>
      <properties>
        <format.mode>--check</format.mode>
      </properties>
    </profile>
    <profile>
      <id>format-fix</id>
      <activation>
        <property>
          <name>format.fix</name>
        </property>
      </activation>
      <properties>
        <format.mode>--fix</format.mode>
      </properties>
    </profile>
    <!--
      Mutation testing of conditions; docs/internals/testing.md has the commands. The killers are the tests of ./test, except
      those of many random schedules, because each surviving mutant would run them all.
    -->
    <profile>
      <id>mutation</id>
      <properties>
        <mutated>io.quorate.paxos.*</mutated>
        <threads>1</threads>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest.version}</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit5-plugin.version}</version>
              </dependency>
            </dependencies>
            <configuration>
              <targetClasses>
                <param>${mutated}</param>
              </targetClasses>
              <mutators>
                <mutator>REMOVE_CONDITIONALS</mutator>
                <mutator>CONDITIONALS_BOUNDARY</mutator>
              </mutators>
              <targetTests>
                <param>io.quorate.*Test</param>
                <param>io.quorate.*Properties</param>
              </targetTests>
              <excludedTestClasses>
                <param>io.quorate.paxos.AgreementProperties</param>
                <param>io.quorate.paxos.VolatileMembersProperties</param>
                <param>io.quorate.paxos.ReadsProperties</param>
                <param>io.quorate.paxos.RebuildProperties</param>
                <param>io.quorate.paxos.LinkHintsProperties</param>
                <param>io.quorate.paxos.store.LogProperties</param>
              </excludedTestClasses>
              <!-- With -am, the modules before the mutated one have nothing to mutate. -->
              <failWhenNoMutations>false</failWhenNoMutations>
              <timeoutConstant>1000</timeoutConstant>
              <threads>${threads}</threads>
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <jvmArgs>
                <value>-ea</value>
                <value>-XX:TieredStopAtLevel=1</value>
                <value>-XX:+UseSerialGC</value>
                <value>-Dquorate.short=true</value>
                <value>-Dquorate.root=${quorate.root}</value>
                <value>-Djqwik.tries.default=50</value>
              </jvmArgs>
              <timestampedReports>false</timestampedReports>
              <outputFormats>
                <param>HTML</param>
                <param>XML</param>
              </outputFormats>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
