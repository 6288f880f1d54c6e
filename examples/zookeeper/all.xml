<!-- Builds Ordeal with this project, so nothing is installed. In a copy outside the clone, use pom.xml alone. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>all</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <modules>
    <module>../..</module>
    <module>pom.xml</module>
  </modules>
</project>
