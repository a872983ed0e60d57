<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.gossip</groupId>
  <artifactId>gossip-parent</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>gossip</name>
  <description>SWIM cluster membership and service discovery for the JVM and Spring Boot.</description>
  <inceptionYear>2026</inceptionYear>
  <organization>
    <name>gossip</name>
  </organization>
  <licenses>
    <license>
      <name>Apache License, Version 2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>
  <!-- These are parameters of a release, see docs/contributing/RELEASING.md. -->
  <url>${release.url}</url>
  <scm child.scm.connection.inherit.append.path="false"
       child.scm.developerConnection.inherit.append.path="false"
       child.scm.url.inherit.append.path="false">
    <url>${release.url}</url>
    <connection>scm:git:${release.git}</connection>
    <developerConnection>scm:git:${release.git}</developerConnection>
  </scm>
  <developers>
    <developer>
      <name>${release.maintainer}</name>
      <email>${release.email}</email>
    </developer>
  </developers>

  <modules>
    <module>gossip-core</module>
    <module>gossip-spring-boot-autoconfigure</module>
    <module>gossip-spring-boot-starter</module>
    <module>samples</module>
    <!-- The profile all-modules has the others. -->
  </modules>

  <properties>
    <!-- The oldest line that the starter runs on, see the profile newest-spring. -->
    <spring-boot.version>4.0.10</spring-boot.version>
    <spring-cloud.version>2025.1.5</spring-cloud.version>
    <!-- An argument of javac: its default here, and Error Prone in the profile lint. -->
    <source-checker>-Xdiags:compact</source-checker>
    <spring-boot-admin.version>4.0.4</spring-boot-admin.version>
    <spring-grpc.version>1.0.3</spring-grpc.version>
    <!-- That of Spring gRPC. -->
    <grpc.version>1.77.1</grpc.version>
    <openfeature.version>1.22.0</openfeature.version>
    <bouncycastle.version>1.84</bouncycastle.version>
    <evictor.version>1.0.0</evictor.version>
    <archunit.version>1.5.0</archunit.version>
    <jgroups.version>5.5.7.Final</jgroups.version>
    <jmh.version>1.37</jmh.version>
    <jol.version>0.17</jol.version>
    <picocli.version>4.7.7</picocli.version>
    <xchart.version>4.0.3</xchart.version>
    <vectorgraphics2d.version>0.13</vectorgraphics2d.version>

    <!-- Error Prone from 2.43.0 and google-java-format from 1.29.0 need a newer JVM than 17. -->
    <error-prone.version>2.42.0</error-prone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <google-java-format.version>1.28.0</google-java-format.version>
    <jacoco.version>0.8.15</jacoco.version>
    <build-helper-maven-plugin.version>3.6.1</build-helper-maven-plugin.version>
    <exec-maven-plugin.version>3.6.2</exec-maven-plugin.version>

    <maven.compiler.release>17</maven.compiler.release>
    <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-20T00:00:00Z</project.build.outputTimestamp>
    <!-- Filled in by JaCoCo, in the profile coverage. -->
    <argLine/>
    <!-- Options of the JVM that tests run in. Most start applications, and none runs for long. -->
    <test-jvm>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</test-jvm>
    <machine-jvm/>
    <test-timeout>10m</test-timeout>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring-boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.springframework.cloud</groupId>
        <artifactId>spring-cloud-dependencies</artifactId>
        <version>${spring-cloud.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.gossip</groupId>
        <artifactId>gossip-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gossip</groupId>
        <artifactId>gossip-core</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.gossip</groupId>
        <artifactId>gossip-spring-boot-autoconfigure</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gossip</groupId>
        <artifactId>gossip-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.openfeature</groupId>
        <artifactId>sdk</artifactId>
        <version>${openfeature.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>com.stoyanr</groupId>
        <artifactId>evictor</artifactId>
        <version>${evictor.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jol</groupId>
        <artifactId>jol-core</artifactId>
        <version>${jol.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jgroups</groupId>
        <artifactId>jgroups</artifactId>
        <version>${jgroups.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.knowm.xchart</groupId>
        <artifactId>xchart</artifactId>
        <version>${xchart.version}</version>
      </dependency>
      <dependency>
        <groupId>de.erichseifert.vectorgraphics2d</groupId>
        <artifactId>VectorGraphics2D</artifactId>
        <version>${vectorgraphics2d.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- Each jar carries its licence. -->
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
    </resources>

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
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial,-classfile,-try</arg>
              <!-- Whether links lead anywhere is the javadoc tool's question: it is asked of finished code only. -->
              <arg>-Xdoclint:all,-missing,-reference</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>${source-checker}</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${error-prone.version}</version>
              </path>
              <path>
                <groupId>com.uber.nullaway</groupId>
                <artifactId>nullaway</artifactId>
                <version>${nullaway.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <!-- Netty's epoll loads native code; from JDK 24 on that is announced or warned of. -->
            <argLine>@{argLine} -Xmx1g --enable-native-access=ALL-UNNAMED ${test-jvm} ${machine-jvm}</argLine>
            <failIfNoTests>false</failIfNoTests>
            <!-- A test that hangs fails and prints all threads, instead of holding up the build. -->
            <systemPropertyVariables>
              <junit.jupiter.execution.timeout.default>${test-timeout}</junit.jupiter.execution.timeout.default>
              <junit.jupiter.execution.timeout.mode>disabled_on_debug</junit.jupiter.execution.timeout.mode>
              <junit.jupiter.execution.timeout.threaddump.enabled>true</junit.jupiter.execution.timeout.threaddump.enabled>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.4.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <doclint>all,-missing</doclint>
            <failOnWarnings>true</failOnWarnings>
            <notimestamp>true</notimestamp>
            <detectOfflineLinks>false</detectOfflineLinks>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.9.0</version>
        </plugin>
        <plugin>
          <!-- mvn verify artifact:compare, after an install, shows whether two builds give the same jars. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-artifact-plugin</artifactId>
          <version>3.7.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>${build-helper-maven-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>versions-maven-plugin</artifactId>
          <version>2.21.0</version>
          <configuration>
            <generateBackupPoms>false</generateBackupPoms>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>${exec-maven-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-maven-plugin</artifactId>
          <version>${spring-boot.version}</version>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
        <executions>
          <execution>
            <id>sources</id>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- target/bom.json: what an application gets with the starter, and from where. -->
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <executions>
          <execution>
            <id>sbom</id>
            <phase>package</phase>
            <goals>
              <goal>makeAggregateBom</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <outputFormat>json</outputFormat>
          <outputReactorProjects>false</outputReactorProjects>
          <includeProvidedScope>false</includeProvidedScope>
          <excludeArtifactId>
            <artifactId>gossip-spring-boot-starter-test</artifactId>
            <artifactId>gossip-compatibility</artifactId>
            <artifactId>gossip-application-tests</artifactId>
            <artifactId>gossip-samples</artifactId>
            <artifactId>gossip-sample-admin</artifactId>
            <artifactId>gossip-sample-quickstart</artifactId>
            <artifactId>gossip-sample-chaos</artifactId>
            <artifactId>gossip-sample-console</artifactId>
            <artifactId>gossip-sample-eureka</artifactId>
          </excludeArtifactId>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <id>enforce</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.8.7,)</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <requirePluginVersions/>
                <dependencyConvergence/>
                <banDuplicatePomDependencyVersions/>
                <bannedDependencies>
                  <message>See docs/contributing/SECURITY-TESTS.md, "What the build refuses".</message>
                  <excludes>
                    <!-- The shell is written for Netty 4.2; before 4.2.15 are CVE-2026-45416 and CVE-2026-42577. -->
                    <exclude>io.netty:*:(,4.2.15.Final)</exclude>
                    <!-- Abandoned, replaced, or known for reading Java objects from strangers. -->
                    <exclude>log4j:log4j</exclude>
                    <exclude>org.apache.logging.log4j:log4j-core:(,2.17.1)</exclude>
                    <exclude>commons-logging:commons-logging:(,1.3.0)</exclude>
                    <exclude>commons-collections:commons-collections</exclude>
                    <exclude>commons-lang:commons-lang</exclude>
                    <exclude>org.codehaus.jackson</exclude>
                    <exclude>org.yaml:snakeyaml:(,2.0)</exclude>
                    <exclude>com.thoughtworks.xstream</exclude>
                    <exclude>com.esotericsoftware.kryo</exclude>
                    <exclude>com.esotericsoftware:kryo*</exclude>
                  </excludes>
                  <includes>
                    <include>io.netty:netty-tcnative*</include> <!-- numbered by itself -->
                  </includes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
            </includes>
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
            </googleJavaFormat>
          </java>
        </configuration>
        <executions>
          <execution>
            <id>format</id>
            <phase>verify</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- mvn clean verify -Plint, as in .ci/run. The compiler then takes three times as long. -->
      <id>lint</id>
      <properties>
        <!-- One argument to javac; Error Prone splits it at the blanks. FutureReturnValueIgnored is off
             because a Netty write returns a future that its pipeline already answers for. NullAway looks only at
             what is @NullMarked, so a package that forgot to say so must not pass unseen. -->
        <source-checker>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/(src/jmh|target/generated-[^/]*)/.* -Xep:FutureReturnValueIgnored:OFF -Xep:NullAway:ERROR -Xep:RequireExplicitNullMarking:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:AssertsEnabled=true -XepOpt:NullAway:HandleTestAssertionLibraries=true</source-checker>
      </properties>
    </profile>
    <profile>
      <!-- CONTRIBUTING.md: mvn -B verify -Pcoverage. Not each time, as simulated clusters are slow with it. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>${jacoco.version}</version>
            <executions>
              <execution>
                <id>agent</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
              </execution>
              <execution>
                <id>report</id>
                <phase>verify</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- .ci/run tests with it what was compiled against the oldest. -->
      <id>newest-spring</id>
      <properties>
        <spring-boot.version>4.2.0</spring-boot.version>
        <spring-cloud.version>2026.0.0</spring-cloud.version>
        <grpc.version>1.84.1</grpc.version>
      </properties>
    </profile>
    <profile>
      <!-- A compiler newer than the one we target knows lints that ours does not (this-escape, dangling
           comments, …). They are shown there, and are no reason to fail. -->
      <id>newer-javac</id>
      <activation>
        <jdk>[18,)</jdk>
      </activation>
      <properties>
        <maven.compiler.failOnWarning>false</maven.compiler.failOnWarning>
      </properties>
    </profile>
    <profile>
      <!-- The google-java-format that runs on Java 17 cannot run on 25, and the ones that run on 25 format
           differently. One formatter decides: the one on the Java release we target. -->
      <id>formatted-elsewhere</id>
      <activation>
        <jdk>[25,)</jdk>
      </activation>
      <properties>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>
    <profile>
      <!-- docs/contributing/BENCHMARKS.md: mvn -Pbench -pl gossip-core test-compile exec:exec@jmh -Dbench="Codec -prof gc" -->
      <id>bench</id>
      <properties>
        <!-- What JMH is started with, see docs/contributing/BENCHMARKS.md. -->
        <bench>.* -prof gc</bench>
        <!-- What JMH generates is not held to our lints. -->
        <maven.compiler.failOnWarning>false</maven.compiler.failOnWarning>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.openjdk.jmh</groupId>
          <artifactId>jmh-core</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>benchmarks</id>
                <goals>
                  <goal>add-test-source</goal>
                </goals>
                <configuration>
                  <sources>
                    <source>src/jmh/java</source>
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>org.openjdk.jmh</groupId>
                  <artifactId>jmh-generator-annprocess</artifactId>
                  <version>${jmh.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>test</classpathScope>
              <!-- Only in modules that have the execution asked for. -->
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>all-modules</id>
      <activation>
        <property>
          <name>!quickstart</name>
        </property>
      </activation>
      <modules>
        <module>gossip-spring-boot-starter/test</module>
        <module>.ci/compatibility-tests</module>
        <module>.ci/application-tests</module>
      </modules>
    </profile>
    <profile>
      <!-- mvn -Dquickstart builds and starts the sample of that name; the build ends when it is stopped.
           It stops before the phases of tests, which would download and compile much that the sample does not need. -->
      <id>quickstart</id>
      <activation>
        <property>
          <name>quickstart</name>
        </property>
      </activation>
      <properties>
        <skipTests>true</skipTests>
      </properties>
      <build>
        <defaultGoal>process-classes</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>enforce</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>default-jar</id>
                <phase>process-classes</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Tests with the tag slow run in .ci/long, or with the tag gate too in .ci/run. A test that is asked for by name
           runs whatever its tags are. -->
      <id>quick-tests</id>
      <activation>
        <property>
          <name>!test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups>slow</excludedGroups>
      </properties>
    </profile>
    <profile>
      <!-- An option that only some machines have, see .ci/common. -->
      <id>machine-jvm</id>
      <activation>
        <property>
          <name>env.TEST_JVM_OPTION</name>
        </property>
      </activation>
      <properties>
        <machine-jvm>${env.TEST_JVM_OPTION}</machine-jvm>
      </properties>
    </profile>
    <profile>
      <!-- Builds the bundle for Maven Central in target/release, and uploads nothing: docs/contributing/RELEASING.md -->
      <id>release</id>
      <properties>
        <release.git>${release.url}.git</release.git>
        <release.folder>${maven.multiModuleProjectDirectory}/target/release</release.folder>
        <altDeploymentRepository>bundle::file:${release.folder}/repository</altDeploymentRepository>
        <skipTests>true</skipTests>
        <maven.install.skip>true</maven.install.skip>
        <!-- Modules that are published nowhere set this to true. -->
        <maven.deploy.skip>false</maven.deploy.skip>
      </properties>
      <build>
        <defaultGoal>clean deploy</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>release-parameters</id>
                <inherited>false</inherited>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireReleaseVersion>
                      <message>Maven Central takes no version ${project.version}. Set one with mvn versions:set -DnewVersion=VERSION.</message>
                    </requireReleaseVersion>
                    <requireProperty>
                      <property>release.url</property>
                      <message>Set -Drelease.url to the URL of the project.</message>
                      <regex>https?://\S*[^/\s]</regex>
                      <regexMessage>-Drelease.url is "${release.url}", but must begin with https:// and not end with a slash.</regexMessage>
                    </requireProperty>
                    <requireProperty>
                      <property>release.maintainer</property>
                      <message>Set -Drelease.maintainer to the name of the maintainer.</message>
                      <regex>.*\S.*</regex>
                      <regexMessage>-Drelease.maintainer is empty. Set it to the name of the maintainer.</regexMessage>
                    </requireProperty>
                    <requireProperty>
                      <property>release.email</property>
                      <message>Set -Drelease.email to the e-mail address of the maintainer.</message>
                      <regex>\S+@\S+</regex>
                      <regexMessage>-Drelease.email is "${release.email}", but must be an e-mail address.</regexMessage>
                    </requireProperty>
                    <requireProperty>
                      <property>gpg.keyname</property>
                      <message>Set -Dgpg.keyname to the fingerprint of the key that signs, see gpg -K.</message>
                      <regex>.*\S.*</regex>
                      <regexMessage>-Dgpg.keyname is empty. Set it to the fingerprint of the key that signs, see gpg -K.</regexMessage>
                    </requireProperty>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- The published poms have the values of the parameters, no parent, and nothing about the build. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <version>1.7.3</version>
            <executions>
              <execution>
                <id>published-pom</id>
                <phase>process-resources</phase>
                <goals>
                  <goal>flatten</goal>
                </goals>
                <configuration>
                  <skip>${maven.deploy.skip}</skip>
                  <flattenMode>ossrh</flattenMode>
                  <outputDirectory>${project.build.directory}</outputDirectory>
                  <pomElements>
                    <profiles>remove</profiles>
                  </pomElements>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <executions>
              <execution>
                <id>signatures</id>
                <goals>
                  <goal>sign</goal>
                </goals>
                <configuration>
                  <skip>${maven.deploy.skip}</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- No published pom needs this one. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-deploy-plugin</artifactId>
            <executions>
              <execution>
                <id>default-deploy</id>
                <inherited>false</inherited>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- Each module packs all that is there, so the last one leaves the whole bundle. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <version>3.2.0</version>
            <executions>
              <execution>
                <id>bundle</id>
                <phase>deploy</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <skip>${maven.deploy.skip}</skip>
                  <target xmlns:if="ant:if">
                    <available file="${release.folder}/repository" property="deployed"/>
                    <!-- The simulator is no public API. -->
                    <delete if:set="deployed">
                      <fileset dir="${release.folder}/repository" includes="**/*-tests.jar*"/>
                    </delete>
                    <zip if:set="deployed" destfile="${release.folder}/gossip-${project.version}-bundle.zip"
                         basedir="${release.folder}/repository" includes="**/${project.version}/*" excludes="**/*.asc.*" filesonly="true"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
