<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>paxos-core</artifactId>
  <name>Quorate: paxos-core</name>
  <description>The pure Paxos core: roles, messages, wire format, sessions, the key-value machine.</description>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>io.quorate.paxos</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- A few of the random schedules of which *Properties run many: for mutation testing alone. -->
          <excludes>
            <exclude>**/SampledSchedulesTest.java</exclude>
          </excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      Mutation testing: mvn -Pmutation -pl paxos-core test-compile pitest:mutationCoverage, and a part of it with
      -Dmutated=io.quorate.paxos.consensus.*. Tests of many random schedules are left out, for each mutant that lives would
      run them all; SampledSchedulesTest runs some of them.
    -->
    <profile>
      <id>mutation</id>
      <properties>
        <mutated>io.quorate.paxos.*</mutated>
        <threads>2</threads>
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
              <targetTests>
                <param>io.quorate.paxos.*Test</param>
                <param>io.quorate.paxos.*Properties</param>
              </targetTests>
              <excludedTestClasses>
                <param>io.quorate.paxos.AgreementProperties</param>
                <param>io.quorate.paxos.VolatileMembersProperties</param>
                <param>io.quorate.paxos.ReadsProperties</param>
                <param>io.quorate.paxos.LinkHintsProperties</param>
                <param>io.quorate.paxos.store.LogProperties</param>
              </excludedTestClasses>
              <excludedClasses>
                <param>io.quorate.paxos.cluster.*</param>
                <param>io.quorate.paxos.FreshMember</param>
                <param>io.quorate.paxos.*Test</param>
                <param>io.quorate.paxos.*Properties</param>
              </excludedClasses>
              <threads>${threads}</threads>
              <jvmArgs>
                <value>-ea</value>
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
